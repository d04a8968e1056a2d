#include "extras/application/command_text.hpp"

#include <fmt/ranges.h>

#include "sim/kernel/ascii.hpp"
#include "sim/services/redis/argv/sha1.hpp"
#include "sim/services/redis/number.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

std::string_view without_leading(std::string_view text, std::string_view signs) {
  return text.substr(std::min(text.find_first_not_of(signs), text.size()));
}

/// Empty: it has neither a comment nor a command.
std::string script_title(std::string_view source) {
  constexpr std::size_t columns = 40;
  const bool has_licence = lower(source.substr(0, 200)).find("copyright") != std::string::npos;
  if (!has_licence && without_leading(source, " \t\r\n").starts_with("--")) {
    const std::string_view comment = without_leading(source, " \t\r\n-[=*");
    return abbreviated(comment.substr(0, std::min(comment.find_first_of("\r\n"), comment.find("]]"))), columns);
  }
  constexpr std::string_view call = "call(";
  std::vector<std::string> names;
  for (std::size_t at = 0; (at = source.find(call, at)) != std::string_view::npos;) {
    const std::string_view rest = without_leading(source.substr(at += call.size()), " \t\r\n");
    if (!rest.starts_with('"') && !rest.starts_with('\'')) continue;
    const std::string name = lower(rest.substr(1, rest.find(rest[0], 1) - 1));
    if (std::find(names.begin(), names.end(), name) == names.end()) names.push_back(name);
  }
  return abbreviated(fmt::format("{}", fmt::join(names, ", ")), columns);
}

}  // namespace

std::string CommandTexts::learn(const Command& command) {
  const std::string name = lower(command[0]);
  const bool is_eval = name == "eval" || name == "eval_ro";
  if (command.size() < 3 || (!is_eval && (name != "script" || lower(command[1]) != "load"))) return "";
  const std::string& source = command[is_eval ? 1 : 2];
  const auto [known, is_new] = titles_.try_emplace(redis::sha1_hex(source));
  if (is_new) known->second = script_title(source);
  return known->first;
}

std::string CommandTexts::title_of(const std::string& digest) {
  while (!titles_.contains(digest) && learnt_of_setup_ < initial_.commands.size())
    learn(initial_.commands[learnt_of_setup_++].command);
  const auto known = titles_.find(digest);
  return known == titles_.end() || known->second.empty() ? abbreviated(digest.substr(0, 7), 7) : known->second;
}

void CommandTexts::add(const Command& command, Step& step) {
  constexpr std::size_t text_bytes = 200, argument_bytes = 4000;
  std::string digest = learn(command), text = redis::upper_case(command[0]);
  const bool is_script = text.starts_with("EVAL") && command.size() >= 3;
  if (is_script && digest.empty()) digest = lower(command[1]);
  if (is_script) text += " <" + title_of(digest) + '>';
  const std::string separator = step.text.empty() ? "" : "; ";
  step.arguments += separator + text;
  for (std::size_t first = is_script ? 3 : 1, i = first; i < command.size(); ++i) {
    if (text.size() < text_bytes) text += ' ' + abbreviated(command[i], i == first ? 40 : 14);
    step.arguments.append(1, ' ').append(command[i], 0, argument_bytes);
  }
  if (is_script) step.arguments += " <" + digest.substr(0, 7) + '>';
  step.text += separator + text;
}

}  // namespace lockstep::application
