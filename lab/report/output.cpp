#include "lab/report/output.hpp"

#include <fmt/format.h>

#include <atomic>
#include <filesystem>

#include "lab/input/input_log.hpp"
#include "lab/input/problem.hpp"
#include "lab/platform/files.hpp"
#include "lab/report/earlier_output.hpp"
#include "lab/scenario/format/outside_files.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"

namespace lockstep {
namespace {

std::atomic<bool> outputs_were_checked = false;

/// As the end of a sentence about the file; empty: it may be replaced.
std::string why_protected(const std::string& path, FileKind kind) {
  std::error_code error;
  // The shell has opened /dev/stdout, and has decided what becomes of its file.
  if (!std::filesystem::is_regular_file(path, error) || platform::is_open_stream(path)) return "";
  if (is_input(path)) return "which this command reads";
  if (std::filesystem::file_size(path, error) == 0 || is_of_kind(path, kind)) return "";
  return fmt::format("which is not {}", noun_of(kind));
}

std::string cannot_write(const std::string& path, const std::string& reason) {
  return fmt::format("cannot write {}: {}", quote_path(path), reason);
}

/// "report-new.csv", then "report-new-2.csv".
std::filesystem::path name_beside(const std::filesystem::path& path, int copy) {
  return path.parent_path() / fmt::format("{}-new{}{}", path.stem().string(), copy > 1 ? fmt::format("-{}", copy) : "",
                                          path.extension().string());
}

std::string unused_name_beside(const std::filesystem::path& path) {
  std::error_code error;
  for (int copy = 1;; ++copy)
    if (!exists(symlink_status(name_beside(path, copy), error))) return name_beside(path, copy).string();
}

}  // namespace

std::optional<std::string> check_outputs(const std::vector<Output>& outputs) {
  for (auto output = outputs.begin(); output != outputs.end(); ++output) {
    if (output->path.empty()) continue;
    if (const std::string why = why_protected(output->path, output->kind); !why.empty())
      return fmt::format("{} would overwrite {}, {}. Name another file", output->option, quote_path(output->path), why);
    for (auto earlier = outputs.begin(); earlier != output; ++earlier)
      if (!earlier->path.empty() && is_same_file(output->path, earlier->path))
        return fmt::format("{} and {} name the same file, {}", earlier->option, output->option,
                           quote_path(output->path));
    if (const std::string reason = platform::try_replacing(output->path); !reason.empty())
      return fmt::format("{}: {}", output->option, cannot_write(output->path, reason));
    outputs_were_checked = true;
  }
  return std::nullopt;
}

std::optional<std::string> prepare_output_folder(std::string_view option, const std::string& folder) {
  if (folder.empty()) return std::nullopt;
  std::error_code error;
  std::filesystem::create_directories(folder, error);
  const std::string reason = error ? error.message() : platform::try_replacing(unused_name_beside(folder + "/file"));
  if (!reason.empty()) return fmt::format("{}: cannot write to the folder {}: {}", option, quote_path(folder), reason);
  outputs_were_checked = true;
  return std::nullopt;
}

bool has_outputs() { return outputs_were_checked; }

bool is_protected(const std::string& path, FileKind kind) { return !why_protected(path, kind).empty(); }

std::string replaceable_name(const std::string& path, FileKind kind) {
  std::string name = path;
  for (int copy = 1; is_protected(name, kind); ++copy) name = name_beside(path, copy).string();
  return name;
}

std::optional<std::string> write_output(const std::string& path, FileKind kind, std::string_view content) {
  std::string problem;
  if (const std::string why = why_protected(path, kind); !why.empty())
    problem = fmt::format("will not overwrite {}, {}", quote_path(path), why);
  else if (const std::optional<std::string> no_copy = back_up_unless_remembered(path, content))
    problem = fmt::format("will not overwrite {}, since {}", quote_path(path), *no_copy);
  else if (const std::string reason = platform::replace_file(path, content); !reason.empty())
    problem = cannot_write(path, reason);
  if (problem.empty()) {
    remember_output(path, content);
    return std::nullopt;
  }
  // The result may have taken hours. But no file belongs beside a device or a pipe.
  if (std::error_code error; std::filesystem::is_other(path, error) || platform::is_open_stream(path)) return problem;
  const std::string spare = unused_name_beside(path);
  return platform::replace_file(spare, content).empty() ? problem + ". The result is in " + quote_path(spare) : problem;
}

std::optional<std::string> write_scenario(const std::string& path, Json values, const std::string& source) {
  values.erase("answer");
  name_outside_files_for_copy(values, source, directory_of(path));
  return write_output(path, FileKind::scenario, file_text(values));
}

bool is_same_file(const std::string& path, const std::string& other) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::exists(path, error) && fs::exists(other, error)) return fs::equivalent(path, other, error);
  const fs::path one = fs::weakly_canonical(fs::absolute(path, error), error);
  if (error) return path == other;
  const fs::path two = fs::weakly_canonical(fs::absolute(other, error), error);
  return error ? path == other : one == two;
}

}  // namespace lockstep
