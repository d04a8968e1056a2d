#include "extras/application/observed_redis.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <utility>

#include "algorithms/user/lock_call.hpp"
#include "sim/kernel/ascii.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/model/process.hpp"
#include "sim/services/redis/argv/command_keys.hpp"
#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/number.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

bool is_among(std::string_view name, std::initializer_list<std::string_view> names) {
  return std::any_of(names.begin(), names.end(), [name](auto other) { return equal_ignoring_case(name, other); });
}

std::string key_name(unsigned database, std::string_view name) {
  return database == 0 ? std::string(name) : fmt::format("db{}:{}", database, name);
}

const redis::CommandSpec* spec_of(const Command& command) {
  const redis::CommandSpec* container = nullptr;
  return redis::find_command(std::vector<std::string_view>(command.begin(), command.end()), container);
}

/// Redis serves blocked clients in the order of their arrival, so two that wait to take from one key conflict.
bool may_queue_for_key(const redis::Call& call) {
  if (call.spec.name == "xreadgroup")
    return std::any_of(call.argv.begin(), call.argv.end(), [](auto word) { return is_among(word, {"block"}); });
  return call.spec.has(redis::CommandSpec::blocking) && call.spec.has(redis::CommandSpec::write);
}

/// Two real servers differ too in a handshake, and in the order of a set.
bool replies_agree(const Command& command, std::string one, std::string other) {
  if (const redis::CommandSpec* spec = spec_of(command);
      spec != nullptr && facts_of(*spec).tips.ends_with("output_order")) {
    std::sort(one.begin(), one.end());
    std::sort(other.begin(), other.end());
  }
  return one == other || is_handshake(command);
}

/// As redis-cli's, but without the types of numbers and statuses.
std::string reply_text(const redis::RespReply& reply) {
  using enum redis::RespReply::Type;
  if (reply.kind == status) return reply.text;
  if (reply.kind == integer && reply.resp3 == redis::RespReply::Resp3::same) return std::to_string(reply.number);
  if (reply.kind != array) return redis::to_text(reply);
  const bool is_map = reply.resp3 == redis::RespReply::Resp3::map;
  std::string text;
  for (std::size_t i = 0; i < reply.items.size(); ++i)
    text += (i == 0 ? "" : is_map && i % 2 == 1 ? ": " : ", ") + reply_text(reply.items[i]);
  return is_map || reply.resp3 == redis::RespReply::Resp3::set ? "{" + text + "}" : "[" + text + "]";
}

}  // namespace

bool is_handshake(const Command& command) {
  return is_among(command[0], {"hello", "client", "info", "select", "auth", "ping", "command", "script", "quit"});
}

bool can_block(const Command& command) {
  const redis::CommandSpec* spec = spec_of(command);
  return spec != nullptr && spec->has(redis::CommandSpec::blocking);
}

ObservedRedis::ObservedRedis(const Simulator& simulator, const InitialData& initial, RealRedis* real)
    : initial_(initial),
      real_(real),
      wall_at_zero_(lockstep::Process::unix_epoch_of_start + initial.length),
      recorder_(simulator, names_),
      data_(recorder_, ProcessId(1)),
      engine_(data_) {
  data_.add_observer(*this);
  engine_.before_each_call([this](const redis::Call& call) { note(call); });
  std::map<std::int64_t, std::uint64_t> connections;
  for (const InitialData::Sent& sent : initial.commands) {
    if (!connections.contains(sent.socket)) connections[sent.socket] = open();
    advance(sent.at - initial.length);
    execute(connections[sent.socket], {sent.command});
  }
  while (!sessions_.empty()) close(sessions_.begin()->first);
  advance(0ns);
}

std::uint64_t ObservedRedis::open() {
  redis::Connection& session = engine_.connect(ProcessId());
  sessions_[session.id] = &session;
  return session.id;
}

std::uint64_t ObservedRedis::open(Mode mode) {
  redis::Connection& session = *sessions_.at(open());
  session.database = mode.database;
  session.protocol = mode.protocol;
  return session.id;
}

ObservedRedis::Mode ObservedRedis::mode_of(std::uint64_t connection) const {
  return {sessions_.at(connection)->database, sessions_.at(connection)->protocol};
}

std::uint64_t ObservedRedis::open_like(std::int64_t socket) {
  const std::uint64_t connection = open();
  for (const InitialData::Sent& sent : initial_.commands)
    if (sent.socket == socket &&
        (is_among(sent.command[0], {"hello", "select"}) || lower(sent.command[0]).ends_with("subscribe")))
      execute(connection, {sent.command});
  sessions_[connection]->outbox.clear();
  if (real_ != nullptr) real_->take_output(connection);
  return connection;
}

void ObservedRedis::close(std::uint64_t connection) {
  if (const auto entry = sessions_.extract(connection)) engine_.disconnect(*entry.mapped());
  if (real_ != nullptr) real_->close(connection);
}

std::vector<Access> ObservedRedis::advance(Duration now) {
  now_ = now;
  while (!deadlines_.empty() && deadlines_.begin()->first <= now) {
    const Resource key = keys_.at(deadlines_.begin()->second).resource;
    data_.expire(key, data_.record(key));
  }
  if (next_due() <= now) engine_.advance(WallTime(wall_at(now)));
  engine_.unblock_readers_of_deleted_streams(WallTime(wall_at(now)));
  if (real_ != nullptr) real_->set_clock(wall_at(now));
  return take_accesses();
}

/// A real server times a blocked client out in the millisecond after its deadline.
Duration ObservedRedis::next_due() const {
  const std::optional<WallTime> timeout = engine_.next_due();
  return std::min(deadlines_.empty() ? never : deadlines_.begin()->first,
                  timeout ? timeout->since_zero() - wall_at_zero_ + 1ms : never);
}

std::vector<Access> ObservedRedis::execute(std::uint64_t connection, const std::vector<Command>& commands) {
  redis::Connection& session = *sessions_.at(connection);
  for (const Command& command : commands) {
    const std::size_t earlier = session.outbox.size();
    const std::uint64_t unmodelled = engine_.unmodelled_count();
    redis::RespReply reply = engine_.execute(session, std::vector<std::string_view>(command.begin(), command.end()),
                                             WallTime(wall_at(now_)));
    if (reply.is_error() && engine_.unmodelled_count() > unmodelled) missing_command_ = command[0];
    if (const std::string name = std::exchange(missing_command_, ""); !name.empty() && !is_handshake(command))
      throw RunError(fmt::format(
          "the simulated Redis 7.0 lacks this use of {}. Use another command, or sim.recorder() in its place",
          redis::upper_case(abbreviated(name, 40))));
    if (reply.kind != redis::RespReply::Type::none) session.add_reply(std::move(reply), earlier);
    if (real_ != nullptr) real_->execute(connection, last_commands_[connection] = command);
  }
  return take_accesses();
}

std::vector<Access> ObservedRedis::lose_data() {
  while (!sessions_.empty()) close(sessions_.begin()->first);
  engine_.forget();
  for (unsigned database = 0; database < redis::KeyNames::databases; ++database) data_.clear(database, {});
  if (real_ != nullptr) real_->lose_data();
  return take_accesses();
}

std::vector<ObservedRedis::Output> ObservedRedis::take_output() {
  std::vector<Output> outputs;
  for (const auto& [connection, session] : sessions_) {
    Output output{.connection = connection, .closes = session->closed};
    while (const std::optional<redis::RespReply> value = session->next()) {
      output.bytes += redis::to_resp(*value);
      if (session->outbox.empty()) output.text = abbreviated(reply_text(*value), 200);
    }
    if (real_ != nullptr) {
      const std::string modelled = std::exchange(output.bytes, real_->take_output(connection));
      if (modelled != output.bytes && difference_.empty() &&
          !replies_agree(last_commands_.at(connection), modelled, output.bytes))
        difference_ = fmt::format(R"(to {} it replied "{}", and the model "{}")", last_commands_[connection][0],
                                  abbreviated(output.bytes, 60), abbreviated(modelled, 60));
    }
    if (!output.bytes.empty() || output.closes) outputs.push_back(std::move(output));
  }
  for (const Output& output : outputs)
    if (output.closes) close(output.connection);
  return outputs;
}

void ObservedRedis::note(const redis::Call& call) {
  const std::string_view name = call.spec.name;
  if (call.spec.run == redis::commands::not_modelled) missing_command_ = name;
  if (name.starts_with("eval")) return;  // its commands follow
  secrets_.add_from_command(call.argv);
  is_deleting_ = name.starts_with("zrem") || name.find("pop") != std::string_view::npos ||
                 is_among(name, {"hdel", "srem", "lrem", "ltrim", "xdel", "xtrim"});
  is_deleting_ &= !name.ends_with("push");
  if (is_among(name, {"keys", "scan", "dbsize", "randomkey", "psubscribe"})) access_to(every_key);
  if (name.ends_with("publish")) {
    Access& channel = access_to('\0' + std::string(call.argv[1]));
    channel.writes = channel.changes_value = true;
  }
  if (name.ends_with("subscribe"))
    for (const std::string_view channel : call.argv.subspan(1)) access_to('\0' + std::string(channel));
  if (name == "exec")
    for (const redis::Connection::Watched& watched : call.session.watched)
      tested_.insert(access_to(name_of(watched.key)).key);
  for (const redis::FoundKey& found : redis::find_keys(call.spec, call.argv)) {
    const std::string key = key_name(call.session.database, found.name);
    if (call.scripted && call.spec.has(redis::CommandSpec::readonly)) tested_.insert(key);
    Access& access = access_to(key);
    access.claims |= name != "hsetnx" && sets_if_absent(Command(call.argv.begin(), call.argv.end()));
    access.claims |=
        tested_.contains(key) && !access.exists && is_among(name, {"set", "setex", "psetex", "hset", "hincrby"});
    if (may_queue_for_key(call)) access.writes = true;
  }
}

void ObservedRedis::changed(Resource resource, const Record& record) {
  constexpr UnixMs far_future = INT64_MAX / 2'000'000;
  const std::string key = name_of(resource);
  Access& access = access_to(key);
  const bool expires = record.deadline != Record::no_deadline;
  const KeyState after{resource, record.present(), redis::Data::token_of(record),
                       expires ? (std::min(record.deadline, far_future) + 1) * 1ms - wall_at_zero_ : never};
  const KeyState before = std::exchange(keys_[key], after);
  const bool is_string = record.type == redis::Type::text || record.type == redis::Type::number;
  access.writes = true;
  if (after.exists != before.exists || (is_string ? after.value != before.value : after.deadline == before.deadline)) {
    access.only_deletes = (is_deleting_ || !after.exists) && (access.only_deletes || !access.changes_value);
    access.changes_value = true;
  }
  access.exists = after.exists;
  access.deadline = after.deadline;
  deadlines_.erase({before.deadline, key});
  if (expires) deadlines_.emplace(after.deadline, key);
}

Access& ObservedRedis::access_to(const std::string& key) {
  const KeyState& state = keys_[key];
  return accesses_
      .try_emplace(key, Access{.key = key,
                               .existed = state.exists,
                               .exists = state.exists,
                               .deadline_before = state.deadline,
                               .deadline = state.deadline})
      .first->second;
}

std::string ObservedRedis::name_of(Resource key) {
  const std::string_view name = data_.names().name_of(key);
  return key_name(data_.names().database_of(key), name);
}

std::vector<Access> ObservedRedis::take_accesses() {
  tested_.clear();
  std::vector<Access> all;
  for (auto& entry : std::exchange(accesses_, {})) all.push_back(std::move(entry.second));
  return all;
}

}  // namespace lockstep::application
