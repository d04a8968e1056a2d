#include "lab/input/file_reading.hpp"

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdio>

#include "lab/input/input_log.hpp"
#include "lab/input/plain_text.hpp"

namespace lockstep {
namespace {

void read_until(std::FILE* file, std::size_t bytes_max, FileBytes& read) {
  std::array<char, 16384> block{};
  while (read.bytes.size() < bytes_max && std::feof(file) == 0 && !read.error) {
    const std::size_t count = std::fread(block.data(), 1, std::min(block.size(), bytes_max - read.bytes.size()), file);
    if (std::ferror(file) != 0) read.error = {errno, std::generic_category()};
    read.bytes.append(block.data(), count);
  }
}

FileBytes read_file(const std::string& path, std::size_t head_bytes,
                    const std::function<std::size_t(std::string_view)>& bytes_max) {
  std::FILE* const file = std::fopen(path.c_str(), "rb");
  if (file == nullptr) return {"", {errno, std::generic_category()}};
  FileBytes read;
  read_until(file, head_bytes, read);
  if (bytes_max) read_until(file, bytes_max(read.bytes), read);
  std::fclose(file);
  return read;
}

}  // namespace

FileBytes read_bytes(const std::string& path, std::size_t bytes_max) { return read_file(path, bytes_max, nullptr); }

FileBytes read_input(const std::string& path, std::size_t bytes_max) { return read_input(path, bytes_max, nullptr); }

FileBytes read_input(const std::string& path, std::size_t head_bytes,
                     const std::function<std::size_t(std::string_view)>& bytes_max) {
  note_input(path);
  return read_file(path, head_bytes, bytes_max);
}

std::optional<std::string> read_text(const std::string& path, std::size_t bytes_max) {
  const FileBytes read = read_input(path, bytes_max);
  return read.error ? std::nullopt : std::optional(measuring::plain_text(read.bytes));
}

}  // namespace lockstep
