#include "lab/report/telling/application_narration.hpp"

#include <fmt/format.h>

#include <map>

#include "sim/trace/application_facts.hpp"

namespace lockstep::picture {

Narration narrate_application(const Told& told, std::size_t most) {
  std::map<MessageId, const exports::Exchange*> exchanges;
  for (const exports::Exchange& exchange : told.story.exchanges) exchanges[exchange.message] = &exchange;
  Narration narration;
  for (std::size_t i = 0; i < told.facts().size(); ++i) {
    const Fact& fact = told.facts()[i];
    const auto add = [&](Tone tone, std::string text, PayloadId payload = 0) {
      if (const std::string source = payload != 0 ? told.trace.payload(payload).source() : ""; !source.empty())
        text += "  [" + source + ']';
      narration.sentences.push_back({fact.at, i, {i}, fact.process, tone, std::move(text)});
    };
    if (fact.kind == FactKind::command_executed) {
      const exports::Exchange& exchange = *exchanges.at(fact.message);
      const PayloadId request = told.story.trips[exchange.trip].value;
      const std::string reply =
          exchange.reply ? told.trace.payload(told.story.trips[*exchange.reply].value).text() : "";
      add(Tone::plain,
          fmt::format("{}. {}: {}{}{}", fact.message.value, told.name(fact.peer), told.trace.payload(request).text(),
                      reply.empty() ? "" : " \u2192 ", reply),
          request);
    } else if (application::fact::is_one(fact.kind)) {
      add(fact.kind == application::fact::failure ? Tone::danger
          : fact.kind == application::fact::fault ? Tone::world
                                                  : Tone::plain,
          told.sentence(i), fact.value);
    } else if (fact.kind >= FactKind::stopped && fact.kind <= FactKind::restarted) {
      add(Tone::world, told.sentence(i));
    } else if (fact.kind == FactKind::key_expired) {
      add(Tone::turn, told.narrator.key(fact.resource, fact.token) + " expires");
    }
  }
  narration.left_out = narration.sentences.size() - std::min(most, narration.sentences.size());
  narration.sentences.erase(narration.sentences.begin(),
                            narration.sentences.begin() + static_cast<std::ptrdiff_t>(narration.left_out));
  return narration;
}

}  // namespace lockstep::picture
