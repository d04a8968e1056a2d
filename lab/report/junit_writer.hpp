// The XML that CI servers read. The format has no owner; this follows the schema that Jenkins publishes (xunit-plugin,
// junit-10.xsd), of which the others read a part.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace lockstep::junit {

struct Case {
  enum class Outcome : std::uint8_t { pass, failure, error, skipped };

  std::string name;
  Outcome outcome = Outcome::pass;
  std::string message{}, body{}, type{};  ///< unless it passes
};

struct Suite {
  std::string name;
  std::vector<Case> cases{};
  std::string file{};
  double seconds = 0;
};

std::string xml_of(std::string_view name, const std::vector<Suite>& suites);

}  // namespace lockstep::junit
