// What a part in a group changes for the argv door: redirections, refusals, and who waits for replicas.
// Source: redis/redis 7.0, src/server.c (processCommand), src/cluster.c (getNodeByQuery, clusterRedirectClient).
#include <fmt/format.h>

#include <algorithm>

#include "sim/services/redis/argv/command_keys.hpp"
#include "sim/services/redis/argv/engine.hpp"
#include "sim/services/redis/cluster/cluster.hpp"
#include "sim/services/redis/cluster/slots.hpp"
#include "sim/services/redis/errors.hpp"
#include "sim/services/redis/replication/replication.hpp"

namespace lockstep::redis {
namespace {

/// The keys among a command's arguments.
std::vector<std::string_view> keys_of(const CommandSpec& spec, std::span<const std::string_view> argv) {
  std::vector<std::string_view> keys;
  if (spec.name.starts_with("eval")) {
    std::int64_t count = 0;
    if (argv.size() < 3 || !parse_integer(argv[2], count)) return keys;
    for (std::size_t i = 3; i < argv.size() && keys.size() < static_cast<std::size_t>(std::max<std::int64_t>(count, 0));
         ++i)
      keys.push_back(argv[i]);
    return keys;
  }
  if (spec.has(CommandSpec::movable_keys)) {
    for (const FoundKey& key : find_keys(spec, argv)) keys.push_back(key.name);
    return keys;
  }
  if (spec.first_key == 0) return keys;
  const int last = spec.last_key < 0 ? static_cast<int>(argv.size()) + spec.last_key : spec.last_key;
  for (int i = spec.first_key; i <= last && i < static_cast<int>(argv.size()); i += spec.key_step)
    keys.push_back(argv[static_cast<std::size_t>(i)]);
  return keys;
}

}  // namespace

std::optional<RespReply> Engine::refuses_writes() const {
  if (replication_ == nullptr) return std::nullopt;
  const ReplyError refusal = replication_->refuses_writes();
  if (refusal == err::readonly) return error("READONLY You can't write against a read only replica.");
  if (refusal == err::no_replicas) return error("NOREPLICAS Not enough good replicas to write.");
  return std::nullopt;
}

bool Engine::writes(const Connection& session, const CommandSpec& spec) const {
  if (spec.name != "exec") return spec.has(CommandSpec::write);
  return std::any_of(session.queued.begin(), session.queued.end(), [](const Arguments& queued) {
    const std::vector<std::string_view> views(queued.begin(), queued.end());
    const CommandSpec* container = nullptr;
    const CommandSpec* one = find_command(views, container);
    return one != nullptr && one->has(CommandSpec::write);
  });
}

std::optional<RespReply> Engine::sends_elsewhere(const Connection& session, const CommandSpec& spec,
                                                 const std::vector<std::string_view>& keys) const {
  if (keys.empty()) return std::nullopt;
  Cluster::SlotQuery query{.slot = slot_of(keys.front()), .asking = session.asking != 0};
  for (const std::string_view key : keys) {
    if (slot_of(key) != query.slot) return error("CROSSSLOT Keys in request don't hash to the same slot");
    query.several |= key != keys.front();
  }
  if (cluster_->is_open(query.slot))
    for (const std::string_view key : keys) {
      const Resource known = data_->names().find(session.database, key);
      const bool there = known && data_->look(known, now_ms()).present();
      (there ? query.some_there : query.some_missing) = true;
    }
  const ProcessId owner = cluster_->owner_of(query.slot);
  const Reply verdict = cluster_->admits(query);
  const auto redirection = [&](std::string_view word) {
    const ProcessId node(static_cast<std::uint32_t>(verdict.value));
    return error(fmt::format("{} {} {}", word, query.slot, replication_->address_of(node)));
  };
  if (verdict.error == err::cluster_down)
    return error(owner ? "CLUSTERDOWN The cluster is down" : "CLUSTERDOWN Hash slot not served");
  if (verdict.error == err::try_again) return error("TRYAGAIN Multiple keys request during rehashing of slot");
  if (verdict.error == err::ask) return redirection("ASK");
  if (verdict.error != err::moved) return std::nullopt;
  const bool reads_here = session.reads_replica && owner == replication_->master() && !writes(session, spec) &&
                          !spec.has(CommandSpec::may_replicate);
  return reads_here ? std::nullopt : std::optional(redirection("MOVED"));
}

std::optional<RespReply> Engine::redirects(const Connection& session, const CommandSpec& spec,
                                           std::span<const std::string_view> argv) const {
  if (cluster_ != nullptr)
    if (std::optional<RespReply> elsewhere = sends_elsewhere(session, spec, keys_of(spec, argv))) return elsewhere;
  return writes(session, spec) ? refuses_writes() : std::nullopt;
}

RespReply Engine::aof_reply(const AofWaits::Demand& demand) const {
  const AofWaits::Counts counts = AofWaits::count(disk_, replication_, demand);
  RespReply reply = array();
  reply.items = {integer(counts.local ? 1 : 0), integer(counts.replicas)};
  return reply;
}

void Engine::serve_waiting_for_replicas() {
  const std::vector<Connection*> waiting = blocked_;
  for (Connection* session : waiting) {
    if (session->wait && session->wait->kind == Wait::For::aof &&
        AofWaits::count(disk_, replication_, session->wait->aof).meet(session->wait->aof))
      unblock(*session, aof_reply(session->wait->aof));
    if (!session->wait || session->wait->kind != Wait::For::replicas || replication_ == nullptr) continue;
    const std::int64_t count = replication_->count_acknowledged(session->wait->offset);
    if (count >= session->wait->count) unblock(*session, integer(count));
  }
}

}  // namespace lockstep::redis
