#include "sim/program/common/annotations.hpp"

#include "sim/program/common/junit.hpp"
#include "sim/report/caveat_lines.hpp"
#include "sim/report/table.hpp"

namespace lockstep {
namespace {

std::string replaced(std::string_view text, std::string_view special) {
  std::string result;
  for (const char c : text) {
    if (special.find(c) == std::string_view::npos) {
      result += c;
    } else {
      constexpr std::string_view digits = "0123456789ABCDEF";
      result += '%';
      result += digits[static_cast<unsigned char>(c) >> 4];
      result += digits[static_cast<unsigned char>(c) & 15];
    }
  }
  return result;
}

std::string message(std::string_view text) { return replaced(text, "%\r\n"); }
std::string property(std::string_view text) { return replaced(text, "%\r\n:,"); }

}  // namespace

std::string github_annotations(const Summary& summary, const std::string& changes) {
  std::string lines;
  const auto add = [&](const std::string& level, const std::string& text) {
    lines += "::" + level + " file=" + property(plain(summary.file)) + ",title=" + property(plain(summary.name)) + "::" +
             message(plain(text) + "\n" + replay_command_of(summary, changes)) + "\n";
  };
  for (const JudgedExpectation& expectation : summary.expectations)
    if (!expectation.held) add("error", "expected " + expectation.text + ", but " + expectation.found);
  for (const analysis::Caveat& caveat : unintended_caveats(summary))
    add(summary.is_strict ? "error" : "warning", caveat_line(caveat));
  return lines;
}

std::string github_annotation(const FileError& error) {
  return "::error" + (error.file.empty() ? "" : " file=" + property(plain(error.file))) + "::" + message(error.text) + "\n";
}

}  // namespace lockstep
