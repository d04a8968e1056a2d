// Whether a file's expectations held, failed, or were not tested. Every command, output format and API takes that from
// decide(), so that they cannot disagree.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "lab/analysis/expectations.hpp"

namespace lockstep::analysis {

struct TestRules {
  bool is_strict = false;  ///< whatever is not a clean pass fails
  /// The file is one of several, or is reported to CI. Nobody reads its report, so a violation must not pass
  /// unexpected.
  bool is_in_suite = false;
};

/// An expectation, or a caveat that belongs to none.
struct TestCase {
  enum class Status : std::uint8_t { passed, note, not_tested, failed };

  std::string name;
  Status status = Status::passed;
  std::string message{};                       ///< unless it passed: a phrase
  std::string remedy{};                        ///< the change that would test it, as a sentence; may be empty
  std::vector<IntendedCaveat> declarations{};  ///< that would accept it together; may be none
  std::string command{};                       ///< replays a run that breaks it, if that is not the scenario's own
  bool is_expectation = false;
  bool is_refuted = false;  ///< a run has broken it; otherwise only strictness makes it fail

  /// As a file would list them, with the quotes.
  std::string declaration() const;
  /// The message with its remedy and declaration.
  std::string line() const;
};

struct TestVerdict {
  TestResult result = TestResult::held;
  bool expects_nothing = true;  ///< of these runs
  std::vector<TestCase> cases{};

  bool has(TestCase::Status status) const;
  /// "Not tested: ...", with the change that would test it. Empty for any other result.
  std::string opening() const;
};

/// `violated`: the checks that some run violated.
TestVerdict decide(std::span<const JudgedExpectation> expectations, std::span<const Caveat> caveats,
                   const CheckSet& violated, const Expectations& declared, TestRules rules);

}  // namespace lockstep::analysis
