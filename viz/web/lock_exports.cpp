// What the page "Test a lock" calls in its worker: web/site/program.d.ts declares the function and its JSON.
#include <sstream>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/contract/suite.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "lab/scenario/link/untrusted.hpp"
#include "lab/search/explore/budget.hpp"
#include "lab/search/explore/report.hpp"
#include "viz/web/browser.hpp"

namespace lockstep::explore {
namespace {

/// What `lockstep explore lock.lua` does.
Json test_of_lock(const char* lua) {
  const Json lock = {{"algorithm", {{"lua", Json::array({lua})}, {"lua_name", "lock.lua"}}}};
  const ReadResult read = read_scenario_json(analysis::scenario_for_lock(lock), "lock.lua", "");
  if (!read.scenario) {
    const LuaSource source{"lock.lua", lua};
    const std::string in_script = source.text.size() < LuaSource::bytes_max ? describe_lua(source).problem : "";
    return {{"result", "error"}, {"headline", in_script.empty() ? first_problem(read.problems) : in_script}};
  }
  Exploration done{*read.scenario, {}, {}};
  Options& options = done.options;
  options.counts_own_only = options.has_suite = options.stops_at_first = true;
  options.finishes = false;
  options.random_runs = usual_random_runs(done.scenario, options);
  Budget budget;
  Options watched = options;
  watched.should_stop = [&] { return budget.is_spent(); };
  watched.is_enough = [](const Result& so_far) { return !so_far.incidents.empty(); };
  watched.progress = [&](const Result& so_far) {
    budget.note(so_far, options);
    browser_report_runs(static_cast<double>(so_far.runs()));
  };
  done.result = search(done.scenario, watched);
  finish(done.result, done.scenario, options);

  const Report report{done};
  std::ostringstream unused;
  const analysis::Verdict verdict = report.verdict();
  Json answer = {{"result", verdict.passed()                                 ? "pass"
                            : verdict.result == analysis::TestResult::failed ? "fail"
                                                                             : "error"},
                 {"headline", report.summary().front()},
                 {"report", report.findings_text({unused, unused}) + report.incidents_text()},
                 {"runs", done.result.runs()},
                 {"findings", Json::array()}};
  for (const Finding& finding : done.result.findings)
    if (!finding.only_blocks)
      answer["findings"].push_back({{"title", finding.breach ? finding.breach->what : finding.failure.cause},
                                    {"isOwn", !finding.is_shared()},
                                    {"scenario", compact_text(to_json(finding.scenario))}});
  return answer;
}

}  // namespace

extern "C" {

/// It does not yield. Valid until the next call.
const char* lock_test(const char* lua) {
  static std::string kept;
  try {
    kept = compact_text(test_of_lock(lua));
  } catch (const RunError& error) {
    kept = compact_text({{"result", "error"}, {"headline", error.what()}});
  }
  return kept.c_str();
}
}

}  // namespace lockstep::explore
