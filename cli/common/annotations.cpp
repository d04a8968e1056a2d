#include "cli/common/annotations.hpp"

#include "cli/common/junit.hpp"
#include "lab/report/table.hpp"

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
  for (const analysis::TestCase& one : summary.test_verdict().cases) {
    using Status = analysis::TestCase::Status;
    if (one.status == Status::passed) continue;
    lines += std::string(one.status == Status::note ? "::warning" : "::error") + " file=" + property(plain(summary.file)) +
             ",title=" + property(plain(summary.name)) + "::" +
             message((one.status == Status::not_tested ? "not tested: " : "") + plain(one.line()) + "\n" +
                     (one.command.empty() ? replay_command_of(summary, changes) : one.command)) + "\n";
  }
  return lines;
}

std::string github_annotation(const FileError& error) {
  return "::error" + (error.file.empty() ? "" : " file=" + property(plain(error.file))) + "::" + message(error.text) + "\n";
}

}  // namespace lockstep
