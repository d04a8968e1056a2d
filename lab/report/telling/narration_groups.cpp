// What befalls groups of nodes and their memory, in sentences: failovers, elections, lost and evicted keys.
#include <fmt/format.h>

#include <set>
#include <tuple>

#include "sim/services/list/words.hpp"
#include "lab/report/telling/narration_writer.hpp"

namespace lockstep::picture {

bool NarrationWriter::is_lock(Resource resource) const { return told_.is_lock(resource); }

void NarrationWriter::tell_groups() {
  std::set<ProcessId> down;  // a node is declared down by one after another; once is enough
  std::set<std::tuple<FactKind, ProcessId, ProcessId>> told;
  std::size_t evictions = 0;
  for (std::size_t i = 0; i < told_.facts().size(); ++i) {
    const Fact& fact = told_.facts()[i];
    if (!shows(fact.at)) continue;
    const auto say = [&](Tone tone, std::string text) { add(fact.at, fact.process, tone, std::move(text), i); };
    const auto who = [&] { return told_.name(fact.process); };
    const auto peer = [&] { return told_.name(fact.peer); };
    const auto key = [&] { return told_.narrator.key(fact.resource, fact.token); };
    switch (fact.kind) {
      case FactKind::entered_without_lock:
        say(Tone::turn, told_.narrator.fill("{process} enters the critical section without holding \"{resource}\".", fact));
        break;
      case FactKind::declared_down:
        if (down.insert(fact.peer).second) say(Tone::world, told_.sentence(i) + '.');
        break;
      case FactKind::found_well:
        if (down.erase(fact.peer) > 0) say(Tone::world, fmt::format("{} hears from {} again.", who(), peer()));
        break;
      case FactKind::elected:
        say(Tone::world,
            fmt::format("{} is elected with {} {}.", who(), fact.extra, fact.extra == 1 ? "vote" : "votes"));
        break;
      case FactKind::role_changed:
        if (fact.at == TrueTime()) break;  // that is how it was set up
        say(Tone::turn, told_.sentence(i) + '.');
        break;
      case FactKind::key_evicted:
        if (is_lock(fact.resource) && ++evictions <= 20)
          say(Tone::turn, fmt::format("{} evicts {} to free memory.", who(), key()));
        break;
      case FactKind::key_set:
        if (!fact.peer && is_lock(fact.resource))
          say(Tone::turn, fmt::format("{} is restored from disk when {} restarts.", key(), who()));
        break;
      case FactKind::key_lost:
        if (is_lock(fact.resource))
          say(Tone::turn, fmt::format("{} was not persisted, and is lost when {} restarts.", key(), who()));
        break;
      default: {
        const FactWords& words = words_of(fact.kind);
        if (words.sentence.empty() || (fact.resource && !is_lock(fact.resource))) break;
        if (words.is_once && !told.insert({fact.kind, fact.process, fact.peer}).second) break;
        say(words.is_turn ? Tone::turn : Tone::world, told_.narrator.fill(words.sentence.of(fact), fact));
        break;
      }
    }
  }
}

}  // namespace lockstep::picture
