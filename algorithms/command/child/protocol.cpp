#include "algorithms/command/child/protocol.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <cmath>
#include <nlohmann/json.hpp>

#include "sim/kernel/utf8.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::protocol {
namespace {

using Value = nlohmann::json;

std::string one_line(std::string text) {
  std::replace_if(
      text.begin(), text.end(), [](unsigned char c) { return c < ' ' || c == 0x7f; }, ' ');
  return abbreviated(text, 300);
}

/// Reads the fields of one line and keeps its first problem.
class AnswerReader {
 public:
  explicit AnswerReader(std::string_view line) : line_(line), root_(Value::parse(line, nullptr, false)) {
    if (!root_.is_object())
      expected("a JSON object");
    else if (root_.contains("error"))
      problem = "failed: " + (root_["error"].is_string() ? root_["error"].get<std::string>() : "it gave no reason");
  }

  void read_greeting() {
    if (field(root_, "protocol") != 1) expected(R"({"protocol": 1})");
  }

  Answer read_answer() {
    Answer answer;
    if (!field(root_, "wake_us").is_null()) answer.wake_us = time(root_, "wake_us");
    if (!field(root_, "key_prefix").is_null()) answer.key_prefix = text(root_, "key_prefix");
    if (const Value& terms = field(root_, "terms"); !terms.is_null()) read_terms(terms, answer.terms);
    const Value& actions = field(root_, "actions");
    if (actions.is_array())
      for (const Value& action : actions) answer.actions.push_back(read_action(action));
    else if (!actions.is_null())
      expected("an array for \"actions\"");
    return answer;
  }

  std::string problem;

 private:
  void expected(std::string_view what) {
    if (problem.empty())
      problem =
          fmt::format("wrote \"{}\" to its standard output, where Lockstep expects {}", abbreviated(line_, 120), what);
  }

  static const Value& field(const Value& object, const char* name) {
    static const Value absent;
    const auto found = object.find(name);
    return found == object.end() ? absent : *found;
  }

  void read_terms(const Value& object, Terms& terms) {
    if (!object.is_object()) return expected("an object for \"terms\"");
    for (const auto& [name, value] : object.items()) {
      const TermValue typed = value.is_boolean()  ? TermValue(value.get<bool>())
                              : value.is_number() ? TermValue(value.get<double>())
                                                  : TermValue();
      if (const std::string wrong = set_term(terms, name, typed); !wrong.empty() && problem.empty())
        problem = "declares a wrong term: " + one_line(wrong);
    }
  }

  std::string text(const Value& object, const char* name) {
    if (const Value& value = field(object, name); value.is_string()) return value.get<std::string>();
    expected(fmt::format("a string for \"{}\"", name));
    return "";
  }

  std::int64_t whole(const Value& object, const char* name) {
    if (const Value& value = field(object, name); value.is_number_unsigned() && value.get<std::uint64_t>() <= INT64_MAX)
      return value.get<std::int64_t>();
    expected(fmt::format("a whole number from 0 for \"{}\"", name));
    return 0;
  }

  std::int64_t time(const Value& object, const char* name) {
    const Value& value = field(object, name);
    if (value == "forever") return forever;
    if (value.is_number())
      return static_cast<std::int64_t>(std::clamp<double>(std::ceil(value.get<double>()), -forever, forever));
    expected(fmt::format("a number for \"{}\"", name));
    return 0;
  }

  std::string bytes(const Value& object) {
    if (std::optional<std::string> latin1 = bytes_of_text(text(object, "bytes"))) return std::move(*latin1);
    expected("only characters up to U+00FF in \"bytes\"");
    return "";
  }

  static std::vector<std::string> stack(const Value& object) {
    constexpr std::size_t frames_max = 6;
    std::vector<std::string> frames;
    if (const auto given = object.find("stack"); given != object.end() && given->is_array())
      for (const Value& frame : *given)
        if (frame.is_string() && frames.size() < frames_max) frames.push_back(one_line(frame.get<std::string>()));
    return frames;
  }

  Action read_action(const Value& object) {
    using Kind = Action::Kind;
    const std::string kind = text(object, "do");
    if (kind == "connect") return {Kind::connect, whole(object, "socket"), text(object, "host")};
    if (kind == "write")
      return {.kind = Kind::write, .number = whole(object, "socket"), .text = bytes(object), .stack = stack(object)};
    if (kind == "close") return {Kind::close, whole(object, "socket")};
    if (kind == "lost") return {Kind::lost, whole(object, "lease")};
    if (kind == "crash") return {Kind::crash, 0, one_line(text(object, "reason"))};
    Action action{kind == "renewed" ? Kind::renewed : Kind::end_call};
    if (kind == "renewed") {
      action.number = whole(object, "lease");
    } else if (kind == "return") {
      action.number = whole(object, "call");
      const std::string outcome = text(object, "outcome");
      action.outcome = outcome == "yes" ? Outcome::yes : outcome == "no" ? Outcome::no : Outcome::unknown;
      if (action.outcome == Outcome::unknown && outcome != "unknown") expected("the outcome yes, no or unknown");
    } else {
      expected("the action connect, write, close, return, renewed, lost or crash");
    }
    if (!field(object, "valid_until_us").is_null()) action.valid_until_us = time(object, "valid_until_us");
    if (!field(object, "valid_until_monotonic_us").is_null()) {
      action.valid_until_us = time(object, "valid_until_monotonic_us");
      action.validity_clock = ClockKind::monotonic;
    }
    if (!field(object, "fencing_token").is_null()) action.fencing_token = whole(object, "fencing_token");
    return action;
  }

  std::string_view line_;
  Value root_;
};

std::string json_string(std::string_view text, bool is_latin1) {
  std::string json = "\"";
  for (const char c : text) {
    const auto code = static_cast<unsigned char>(c);
    if (c == '\r' || c == '\n')
      json += c == '\r' ? "\\r" : "\\n";
    else if (code < ' ' || c == '"' || c == '\\' || (code >= 0x7f && is_latin1))
      json += fmt::format("\\u{:04x}", code);
    else
      json += c;
  }
  return json + '"';
}

}  // namespace

Answer parse_answer(std::string_view line) {
  AnswerReader reader(line);
  Answer answer = reader.read_answer();
  answer.problem = std::move(reader.problem);
  return answer;
}

std::string problem_of_greeting(std::string_view line) {
  AnswerReader reader(line);
  reader.read_greeting();
  return std::move(reader.problem);
}

bool greets_as_isolated(std::string_view line) {
  const Value greeting = Value::parse(line, nullptr, false);
  return greeting.contains("isolated") && greeting["isolated"] == true;
}

std::string json_of_text(std::string_view text) { return json_string(text, false); }
std::string json_of_bytes(std::string_view bytes) { return json_string(bytes, true); }

std::optional<std::string> bytes_of_text(std::string_view text) {
  std::string bytes;
  while (!text.empty()) {
    const char32_t code = utf8::take(text).code;
    if (code > 0xFF) return std::nullopt;
    bytes += static_cast<char>(code);
  }
  return bytes;
}

}  // namespace lockstep::protocol
