#include "extras/application/differing_answers.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "algorithms/command/child/protocol.hpp"
#include "extras/application/actions.hpp"
#include "extras/application/excerpts.hpp"
#include "extras/application/narration.hpp"

namespace lockstep::application {
namespace {

/// Without the lengths that either protocol puts before values: those would be the first difference.
std::string written_words(const std::string& bytes) {
  std::string words;
  if (bytes.starts_with('*')) {
    RespParser parser;
    parser.add(bytes);
    while (const std::optional<Command> command = parser.next())
      for (const std::string& word : *command) words += ' ' + word;
  }
  for (std::string_view rest = bytes; std::optional<postgres::WireMessage> message = postgres::next_message(rest);) {
    if (message->type == 'P' || message->type == 'B') message->text();
    const std::string_view text = message->text();
    if (message->type == 'P' || message->type == 'Q') words += ' ' + postgres::with_parameters(text, {});
    if (message->type != 'B') continue;
    message->integers(2);
    int number = 0;
    for (const auto& value : message->values()) words += fmt::format(" ${}={}", ++number, value.value_or("NULL"));
  }
  return escaped_bytes(words.empty() ? ' ' + bytes : words);
}

struct ActionForms {
  std::vector<std::string> texts;  // from the most readable to the most complete
  std::string place;
};

ActionForms forms_of(const Json& answer, std::size_t index) {
  const Json actions = answer.value("actions", Json::array());
  if (index >= actions.size()) {
    const std::string text =
        "waited" + (answer.contains("wake_us") ? " until " + answer["wake_us"].dump() + " us" : "");
    return {{text, text, compact_text(answer)}, answer.value("wake_at", "")};
  }
  const Json& action = actions[index];
  const std::string kind = action.value("do", ""),
                    bytes = protocol::bytes_of_text(action.value("bytes", "")).value_or("");
  return {{kind + (bytes.empty() ? ' ' + escaped_bytes(action.value("text", action.value("message", "")))
                                 : written_words(bytes)),
           kind + ' ' + escaped_bytes(action.value("details", bytes)), compact_text(action)},
          action.value("at", "")};
}

}  // namespace

Json without_places(Json answer) {
  answer.erase("wake_at");
  if (answer.contains("actions"))
    for (Json& action : answer["actions"])
      for (const char* field : {"at", "traceback"}) action.erase(field);
  return answer;
}

std::array<std::string, 2> differing_actions(const Json& one, const Json& other) {
  constexpr std::size_t columns = 70;
  const Json ours = without_places(one).value("actions", Json::array()),
             theirs = without_places(other).value("actions", Json::array());
  const auto index = static_cast<std::size_t>(
      std::mismatch(ours.begin(), ours.end(), theirs.begin(), theirs.end()).first - ours.begin());
  const ActionForms first = forms_of(one, index), second = forms_of(other, index);
  std::size_t form = 0;
  while (form + 1 < first.texts.size() && first.texts[form] == second.texts[form]) ++form;
  const std::vector<std::string> texts =
      distinct_excerpts({{first.texts[form], columns}, {second.texts[form], columns}});
  return {texts[0] + ' ' + first.place, texts[1] + ' ' + second.place};
}

}  // namespace lockstep::application
