#include "cli/common/lock_alone.hpp"

#include "lab/analysis/contract/suite.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/user_lock.hpp"

namespace lockstep {

std::optional<Scenario> read_scenario_for_lock(const std::string& path, const LockCommand& command,
                                               const Console& console, const std::vector<Change>& changes) {
  const std::string file = path.empty() ? "lock" : path;
  Json lock = Json::object();
  use_lock_command(lock, command);
  std::vector<Change> all = changes;
  if (!path.empty()) all.insert(all.begin(), {"/algorithm/lua", path});
  // The lock's settings and its servers decide what the clients do, which the other changes are about.
  std::vector<Problem> problems;
  const auto change = [&](Json& values, bool is_about_lock) {
    for (const Change& one : all)
      if ((one.pointer.starts_with("/algorithm") || one.pointer.starts_with("/nodes")) == is_about_lock)
        if (std::optional<Problem> problem = make_change(one, values, command)) problems.push_back(std::move(*problem));
  };
  change(lock, true);
  Json values = analysis::scenario_for_lock(lock, command);
  change(values, false);
  ReadResult read = read_scenario_json(values, file, "", command);
  problems.insert(problems.end(), read.problems.begin(), read.problems.end());
  if (problems.empty()) return std::move(read.scenario);
  console.err << format_problems(file, problems);
  return std::nullopt;
}

}  // namespace lockstep
