#include "lab/report/stage/draft.hpp"

#include <algorithm>

namespace lockstep::stage {

std::string Scope::record_of(ProcessId owner, Resource lock) const {
  const Trace& trace = recording.trace();
  std::string text =
      owner ? fmt::format("{}'s {}", trace.name_of(owner), words.name) : fmt::format("the {}", words.name);
  if (lock && !is_scripted() && recording.story.locks.size() > 1) text += fmt::format(" \"{}\"", trace.name_of(lock));
  return text;
}

ProcessId Scope::owner_in(std::size_t fact, bool is_overwritten) const {
  const Fact& change = recording.fact(fact);
  if (!is_scripted()) {
    const bool is_new = change.kind == FactKind::key_set && !is_overwritten;
    for (const auto& key : log.after(change.process, is_new ? fact : fact - 1, change.at).keys)
      if (key.name == change.resource) return key.owner;
  }
  const std::uint64_t token = is_overwritten ? static_cast<std::uint64_t>(change.extra) : change.token;
  const std::vector<exports::KeyLease>& keys = recording.story.keys;
  auto key = std::partition_point(keys.begin(), keys.end(), [&](auto& one) { return one.life.begin <= change.at; });
  while (key != keys.begin())
    if (--key; key->node == change.process && key->resource == change.resource && key->token == token)
      return key->owner;
  return {};
}

}  // namespace lockstep::stage
