#include "lab/input/input_log.hpp"

#include <filesystem>
#include <mutex>

namespace lockstep {
namespace {

std::mutex input_log_mutex;
InputLog* current_input_log = nullptr;

}  // namespace

InputLog::InputLog() {
  const std::scoped_lock lock(input_log_mutex);
  outer_ = std::exchange(current_input_log, this);
}

InputLog::~InputLog() {
  const std::scoped_lock lock(input_log_mutex);
  current_input_log = outer_;
}

void note_input(const std::string& path) {
  const std::scoped_lock lock(input_log_mutex);
  if (current_input_log == nullptr) return;
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  if (!error) current_input_log->files_.emplace(size, path);
}

bool is_input(const std::string& path) {
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path, error);
  const std::scoped_lock lock(input_log_mutex);
  if (error || current_input_log == nullptr) return false;
  const auto& files = current_input_log->files_;
  for (auto file = files.lower_bound({size, ""}); file != files.end() && file->first == size; ++file)
    if (std::filesystem::equivalent(path, file->second, error)) return true;
  return false;
}

}  // namespace lockstep
