#include "lab/report/junit_writer.hpp"

#include <fmt/format.h>

#include <array>
#include <map>
#include <set>

#include "lab/report/exports/markup.hpp"

namespace lockstep::junit {
namespace {

/// By Case::Outcome.
using Counts = std::array<std::size_t, 4>;

/// Nothing for an empty value. XML 1.0 knows no control characters at all, and an attribute no line breaks.
std::string attribute(std::string_view name, std::string_view value) {
  const std::string text = markup::xml_escaped(value, ' ');
  return text.empty() ? "" : fmt::format(R"( {}="{}")", name, text);
}

std::string counts_text(const Counts& counts) {
  return fmt::format(R"( tests="{}" failures="{}" errors="{}")", counts[0] + counts[1] + counts[2] + counts[3],
                     counts[1], counts[2]);
}

/// GitLab shows an element's text, and not its message.
std::string body_of(const Case& one) {
  if (one.body.find(one.message) != std::string::npos) return one.body;
  return one.body.empty() ? one.message : one.message + '\n' + one.body;
}

/// GitLab keeps only the first of several tests with the same class and name.
std::vector<Suite> with_distinct_names(std::vector<Suite> suites) {
  std::map<std::string, std::set<std::string>> files;
  for (const Suite& suite : suites) files[suite.name].insert(suite.file);
  std::map<std::pair<std::string, std::string>, int> uses;
  for (Suite& suite : suites) {
    if (files[suite.name].size() > 1 && !suite.file.empty()) suite.name += " (" + suite.file + ')';
    for (Case& one : suite.cases)
      if (const int use = ++uses[{suite.name, one.name}]; use > 1) one.name += fmt::format(" ({})", use);
  }
  return suites;
}

std::string case_text(const Case& one, const Suite& suite) {
  constexpr std::string_view elements[] = {"", "failure", "error", "skipped"};
  const std::string opening =
      fmt::format(R"(    <testcase{}{} time="0.000")", attribute("name", one.name), attribute("classname", suite.name));
  if (one.outcome == Case::Outcome::pass) return opening + "/>\n";
  return fmt::format("{0}>\n      <{1}{2}{3}>{4}</{1}>\n    </testcase>\n", opening,
                     elements[static_cast<std::size_t>(one.outcome)], attribute("type", one.type),
                     attribute("message", one.message), markup::xml_escaped(body_of(one)));
}

}  // namespace

std::string xml_of(std::string_view name, const std::vector<Suite>& suites) {
  Counts total{};
  double seconds = 0;
  std::string text;
  for (const Suite& suite : with_distinct_names(suites)) {
    Counts counts{};
    std::string cases;
    for (const Case& one : suite.cases) {
      ++counts[static_cast<std::size_t>(one.outcome)];
      ++total[static_cast<std::size_t>(one.outcome)];
      cases += case_text(one, suite);
    }
    seconds += suite.seconds;
    text += fmt::format("  <testsuite{}{} skipped=\"{}\" time=\"{:.3f}\"{}>\n{}  </testsuite>\n",
                        attribute("name", suite.name), counts_text(counts), counts[3], suite.seconds,
                        attribute("file", suite.file), cases);
  }
  return fmt::format("<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites{}{} time=\"{:.3f}\">\n{}</testsuites>\n",
                     attribute("name", name), counts_text(total), seconds, text);
}

}  // namespace lockstep::junit
