#include "viz/document/disk.hpp"

#include <fmt/format.h>

#include <filesystem>

#include "lab/input/file_reading.hpp"
#include "lab/platform/files.hpp"
#include "sim/kernel/random.hpp"

namespace lockstep::viz {
namespace {

std::filesystem::path resolved_path(const std::string& path) {
  std::error_code error;
  const std::filesystem::path resolved = std::filesystem::weakly_canonical(absolute_path(path), error);
  return error ? std::filesystem::path(absolute_path(path)) : resolved;
}

}  // namespace

std::optional<std::string> bytes_of_file(const std::string& path) {
  if (std::error_code error; !std::filesystem::is_regular_file(path, error)) return std::nullopt;
  FileBytes read = read_bytes(path);
  return read.error ? std::nullopt : std::optional(std::move(read.bytes));
}

std::string fingerprint_of_bytes(std::string_view bytes) {
  return fmt::format("{}:{:016x}", bytes.size(), random::hash(bytes));
}

std::string fingerprint_of_file(const std::string& path) {
  std::error_code error;
  if (!std::filesystem::is_regular_file(path, error)) return "";
  constexpr std::uintmax_t read_max = 64 << 20;  // more would stall the window
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  const std::optional<std::string> bytes = size <= read_max ? bytes_of_file(path) : std::nullopt;
  return bytes ? fingerprint_of_bytes(*bytes) : fmt::format("{}:unread", size);
}

std::string replace_file(const std::string& path, std::string_view bytes) {
  return platform::replace_file(path, bytes);
}

std::string absolute_path(const std::string& path) {
  std::error_code error;
  const std::filesystem::path absolute = std::filesystem::absolute(path, error);
  return error || path.empty() ? path : absolute.string();
}

bool is_same_path(const std::string& one, const std::string& other) {
  return !one.empty() && !other.empty() && (one == other || resolved_path(one) == resolved_path(other));
}

bool is_in_folder(const std::string& path, const std::string& folder) {
  return !folder.empty() && resolved_path(path).string().starts_with((resolved_path(folder) / "").string());
}

std::string path_from_folder_of(const std::string& file, const std::string& path) {
  const auto folder_of = [](const std::string& one) {
    return resolved_path(std::filesystem::path(absolute_path(one)).parent_path().string());
  };
  return (folder_of(path).lexically_relative(folder_of(file)) / file_name_in(path)).lexically_normal().generic_string();
}

std::string file_name_in(const std::string& path) { return std::filesystem::path(path).filename().string(); }

std::string unused_path(const std::string& wanted) {
  const std::size_t ending = wanted.ends_with(".view.json")
                                 ? wanted.rfind(".view.json")
                                 : wanted.size() - std::filesystem::path(wanted).extension().string().size();
  std::string path = wanted;
  std::error_code error;
  for (int number = 2; std::filesystem::exists(path, error); ++number)
    path = fmt::format("{}-{}{}", wanted.substr(0, ending), number, wanted.substr(ending));
  return path;
}

}  // namespace lockstep::viz
