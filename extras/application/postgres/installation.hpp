// The installed PostgreSQL, and the folder for its throwaway servers. Nothing is looked for before its first use.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>

#include "extras/spawn/process_tree.hpp"

namespace lockstep::application::postgres {

/// Shared by all threads. Errors: RunError.
class Installation {
 public:
  Installation(std::filesystem::path program_folder, std::function<bool()> is_interrupted)
      : program_folder_(std::move(program_folder)), is_interrupted_(std::move(is_interrupted)) {}

  /// A data directory as initdb leaves it. The rest needs a call of this first.
  const std::filesystem::path& empty_data();
  int major_version() const { return major_version_; }
  /// With the shim as `shim.so`. No other user can enter it.
  std::filesystem::path new_folder();
  /// Runs the script in that folder, with its output in `log`. $1 is the folder of the binaries, and $2 `argument`.
  std::unique_ptr<ProcessTree> launch(const std::filesystem::path& folder, const std::string& script,
                                      const std::string& argument) const;
  /// Polls `is_done`, which may wait a little itself, for at most a minute.
  void await(const std::function<bool()>& is_done) const;

 private:
  std::filesystem::path program_folder_, binaries_, empty_data_;
  std::function<bool()> is_interrupted_;
  std::mutex mutex_;
  std::unique_ptr<TemporaryFolder> root_;
  std::atomic<int> folders_ = 0;
  int major_version_ = 0;
};

/// With the end of the folder's log.
[[noreturn]] void fail_with_log(const std::string& what, const std::filesystem::path& folder);
/// Empty if it cannot be read.
std::string content_of(const std::filesystem::path& file);

}  // namespace lockstep::application::postgres
