#include "lab/report/test_cases.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/report/caveat_lines.hpp"
#include "sim/kernel/phrases.hpp"

namespace lockstep {

using analysis::TestCase;
using analysis::TestResult;

std::string_view word_for(const analysis::TestVerdict& verdict) {
  return verdict.result == TestResult::failed       ? "FAILED"
         : verdict.result == TestResult::not_tested ? "untested"
         : verdict.has(TestCase::Status::note)      ? "caveat"
                                                    : "ok";
}

Style style_for(const analysis::TestVerdict& verdict) {
  return verdict.result != TestResult::held    ? Style::bad
         : verdict.has(TestCase::Status::note) ? Style::strong
                                               : Style::good;
}

std::string closing_line(const std::vector<TestResult>& results, std::string_view noun) {
  const auto count = [&results](TestResult result) { return std::count(results.begin(), results.end(), result); };
  const std::string all = counted(results.size(), noun);
  if (count(TestResult::held) == std::ssize(results))
    return all + (results.size() == 1 ? ", as expected." : ", all as expected.");
  const auto part = [&count](TestResult result, std::string_view words) {
    return count(result) == 0 ? "" : fmt::format(", {} {}", count(result), words);
  };
  return fmt::format("{}, {} as expected{}{}.", all, count(TestResult::held), part(TestResult::failed, "NOT"),
                     part(TestResult::not_tested, "not tested"));
}

std::vector<junit::Case> junit_cases(const analysis::TestVerdict& verdict, const std::string& command) {
  using Result = junit::Case::Outcome;
  std::vector<junit::Case> cases;
  for (const TestCase& one : verdict.cases) {
    // CI shows a skipped test as green, so what was not tested is an error, as the exit status says.
    const Result result = one.status == TestCase::Status::failed       ? Result::failure
                          : one.status == TestCase::Status::not_tested ? Result::error
                          : one.status == TestCase::Status::note       ? Result::skipped
                                                                       : Result::pass;
    const std::string advice =
        one.is_refuted ? "" : one.line() + '\n' + (one.declarations.empty() ? "" : std::string(how_to_declare) + '\n');
    cases.push_back({one.name, result, one.message, advice + (one.command.empty() ? command : one.command),
                     one.is_refuted            ? "expectation"
                     : result == Result::error ? "not tested"
                                               : "caveat"});
  }
  // A file that expects nothing has at least run.
  if (verdict.expects_nothing && !verdict.has(TestCase::Status::not_tested)) cases.insert(cases.begin(), {"runs"});
  return cases;
}

void add_verdict(const analysis::TestVerdict& verdict, Json& line) {
  line["verdict"] =
      verdict.expects_nothing && verdict.result == TestResult::held ? Json() : Json(name_of(verdict.result));
  line["not_tested"] = Json::array();
  for (const TestCase& one : verdict.cases) {
    if (one.status == TestCase::Status::not_tested) line["not_tested"].push_back(one.line());
    // This one follows from the verdict, so no run has it.
    if (!one.declarations.empty() && one.declarations.front().kind == CaveatKind::unexpected_violation)
      line["caveats"].push_back(json_of_caveats({{.kind = CaveatKind::unexpected_violation, .text = one.message}})[0]);
  }
  line["ok"] = verdict.result == TestResult::held;
}

}  // namespace lockstep
