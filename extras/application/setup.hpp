// Runs a test's setup. If an import draws an identity, each process needs a setup of its own.
#pragma once

#include <atomic>

#include "extras/application/run.hpp"
#include "extras/application/session.hpp"

namespace lockstep::application {

/// Errors: RunError.
void run_setup(Adapter& adapter, const Session& session, decltype(RunSettings::explore) explore);

/// While it waits in a call of `explore`.
struct FirstSetup {
  const RunRecord& run;
  const std::vector<Json>& results;  ///< of its earlier calls
  double seconds = 0;
};

/// For one answer of a process, which may have to import as much as the setup did.
std::chrono::seconds patience_after(const FirstSetup& setup, const Session& session);

class RepeatedSetups {
 public:
  /// `draw`: the place where the identity is drawn, if the adapter names it.
  RepeatedSetups(const Session& session, const FirstSetup& first, const std::string& draw);

  /// Repeats the setup up to the present call, once for each identity, and returns its socket. Errors: RunError.
  std::string forks_as(const std::string& identity);
  double seconds() const { return seconds_; }
  /// ", 9 s to repeat it 2 times because ...", or empty.
  std::string cost_text() const;

 private:
  struct OwnSetup {
    std::mutex mutex;
    Adapter adapter;
    std::string path, error;
  };
  void repeat(OwnSetup& own) const;
  void require_same_writes(const RunRecord& repeated) const;

  const Session& session_;
  const FirstSetup& first_;
  std::string reason_;
  std::atomic<double> seconds_ = 0;
  std::mutex mutex_;
  std::map<std::string, OwnSetup> setups_;
};

}  // namespace lockstep::application
