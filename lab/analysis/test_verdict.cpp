#include "lab/analysis/test_verdict.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/analysis/caveats.hpp"

namespace lockstep::analysis {
namespace {

using Status = TestCase::Status;
using Judged = JudgedExpectation;

std::string as_phrase(std::string text) {
  if (text.ends_with('.')) text.pop_back();
  return text;
}

TestCase case_of(const Judged& one, bool is_any_exercised) {
  TestCase test{.name = one.text, .command = one.command, .is_expectation = true};
  if (one.outcome == Judged::Outcome::failed) {
    test.status = Status::failed;
    test.message = as_phrase(fmt::format("expected {}, but {}", one.text, one.found));
    test.is_refuted = true;
    return test;
  }
  // A sound file may forbid more than its clients can do, as long as it tests something.
  const bool is_vacuous = !is_any_exercised && one.outcome != Judged::Outcome::left_out;
  if (one.is_intended || one.outcome == Judged::Outcome::removed ||
      (one.outcome == Judged::Outcome::held && !is_vacuous))
    return test;
  test.status = one.outcome == Judged::Outcome::undecided || is_vacuous ? Status::not_tested : Status::note;
  test.message = fmt::format("{} {} ({})", one.text,
                             one.outcome == Judged::Outcome::undecided  ? "is undecided"
                             : one.outcome == Judged::Outcome::left_out ? "was left out"
                                                                        : "was not exercised",
                             one.found);
  test.remedy = one.remedy;
  if (one.caveat) test.declarations = {*one.caveat};
  return test;
}

TestCase case_of(const Caveat& caveat, Status status) {
  TestCase test{.name = "caveat " + declarations_of(caveat),
                .status = status,
                .message = as_phrase(caveat.text),
                .remedy = caveat.remedy};
  if (caveat.subjects.empty()) test.declarations = {{caveat.kind}};
  for (const std::string& subject : caveat.subjects) test.declarations.push_back({caveat.kind, subject});
  return test;
}

bool is_told_by_expectation(const Caveat& caveat, std::span<const Judged> expectations) {
  return caveat.kind == CaveatKind::not_exercised ||
         std::any_of(expectations.begin(), expectations.end(), [&caveat](const Judged& one) {
           return one.outcome == Judged::Outcome::undecided && one.caveat && one.caveat->kind == caveat.kind;
         });
}

/// A file that expects one violation demonstrates a failure, and need not list all that come with it.
void add_unexpected(std::span<const Judged> expectations, const CheckSet& violated, const Expectations& declared,
                    TestRules rules, std::vector<TestCase>& cases) {
  const auto accounts_for_it = [&violated](const Judged& one) {
    return one.expects_violation || (one.checks & violated).any();
  };
  if (expectations.empty() && !is_declared(declared, CaveatKind::no_expectation)) {
    const bool hides_violation = rules.is_in_suite && violated.any();
    Caveat caveat{.kind = CaveatKind::no_expectation, .text = "it expects nothing, so no violation makes it fail"};
    if (hides_violation) {
      caveat.text = "it expects nothing, but has a violation: " + check_titles(violated);
      caveat.remedy = R"(Add "expect" with "never" or "sometimes")";
    }
    if (hides_violation || rules.is_strict)
      cases.push_back(case_of(caveat, hides_violation ? Status::not_tested : Status::note));
  } else if (!expectations.empty() && violated.any() && !is_declared(declared, CaveatKind::unexpected_violation) &&
             std::none_of(expectations.begin(), expectations.end(), accounts_for_it)) {
    cases.push_back(case_of({.kind = CaveatKind::unexpected_violation,
                             .text = "no expectation is about its violation: " + check_titles(violated)},
                            Status::note));
  }
}

}  // namespace

std::string TestCase::declaration() const {
  if (declarations.empty()) return "";
  Caveat all{.kind = declarations.front().kind};
  for (const IntendedCaveat& one : declarations)
    if (!one.subject.empty()) all.subjects.push_back(one.subject);
  return declarations_of(all);
}

std::string TestCase::line() const {
  return message + (remedy.empty() ? "" : ". " + remedy) + (declarations.empty() ? "" : " [" + declaration() + ']');
}

bool TestVerdict::has(Status status) const {
  return std::any_of(cases.begin(), cases.end(), [status](const TestCase& one) { return one.status == status; });
}

std::string TestVerdict::opening() const {
  const auto is_untested = [](const TestCase& one) { return one.status == Status::not_tested; };
  if (result != TestResult::not_tested) return "";
  const TestCase& first = *std::find_if(cases.begin(), cases.end(), is_untested);
  const auto others = std::count_if(cases.begin(), cases.end(), is_untested) - 1;
  return fmt::format(
      "Not tested: {}{}.{}{}", first.message, others > 0 ? fmt::format(", and {} more", others) : "",
      first.remedy.empty() ? "" : ' ' + first.remedy + '.',
      first.declarations.empty()
          ? ""
          : fmt::format(R"( If that is intended, add "caveats": [{}] to "expect".)", first.declaration()));
}

TestVerdict decide(std::span<const Judged> expectations, std::span<const Caveat> caveats, const CheckSet& violated,
                   const Expectations& declared, TestRules rules) {
  TestVerdict verdict{.expects_nothing = std::all_of(expectations.begin(), expectations.end(), [](const Judged& one) {
                        return one.outcome == Judged::Outcome::left_out;
                      })};
  const bool is_any_exercised = std::any_of(expectations.begin(), expectations.end(), [](const Judged& one) {
    return one.outcome != Judged::Outcome::left_out && one.was_exercised;
  });
  for (const Judged& one : expectations) verdict.cases.push_back(case_of(one, is_any_exercised));
  // A fault that never fired is often why an expectation was not exercised, so it comes first.
  std::ptrdiff_t first_cases = 0;
  for (const Caveat& caveat : caveats) {
    if (caveat.is_intended || is_told_by_expectation(caveat, expectations)) continue;
    const bool voids = caveat.voids_pass && !verdict.expects_nothing;
    verdict.cases.insert(voids ? verdict.cases.begin() + first_cases++ : verdict.cases.end(),
                         case_of(caveat, voids ? Status::not_tested : Status::note));
  }
  add_unexpected(expectations, violated, declared, rules, verdict.cases);
  for (TestCase& one : verdict.cases)
    if (rules.is_strict && one.status != Status::passed) one.status = Status::failed;
  verdict.result = verdict.has(Status::failed)       ? TestResult::failed
                   : verdict.has(Status::not_tested) ? TestResult::not_tested
                                                     : TestResult::held;
  return verdict;
}

}  // namespace lockstep::analysis
