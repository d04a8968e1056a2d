#include "extras/confirm/key_watch.hpp"

#include <algorithm>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/asio/read_until.hpp>
#include <cstdlib>
#include <iomanip>
#include <sstream>

#include "extras/confirm/program_events.hpp"

namespace lockstep::confirm {
namespace {

constexpr std::string_view channel_pattern = "__keyspace@*__:*";

/// The time to live that a command in lower case gives its key.
std::optional<Duration> ttl_in(const std::vector<std::string>& command) {
  const auto number = [&](std::size_t at) {
    return std::clamp<std::int64_t>(at < command.size() ? std::strtoll(command[at].c_str(), nullptr, 10) : 0, 0,
                                    INT32_MAX);
  };
  const std::string& name = command.front();
  if (name == "pexpire" || name == "psetex") return number(2) * 1ms;
  if (name == "expire" || name == "setex") return number(2) * 1s;
  const auto until = [&](std::size_t at, Duration unit) {
    const std::int64_t moment = at < command.size() ? std::strtoll(command[at].c_str(), nullptr, 10) : 0;
    return std::clamp<std::int64_t>(moment, 0, INT64_MAX / unit.count()) * unit -
           std::chrono::system_clock::now().time_since_epoch();
  };
  if (name == "pexpireat" || name == "expireat") return until(2, name == "expireat" ? 1000ms : 1ms);
  for (std::size_t at = 3; name == "set" && at < command.size(); ++at) {
    if (command[at] == "px") return number(at + 1) * 1ms;
    if (command[at] == "ex") return number(at + 1) * 1s;
    if (command[at] == "pxat" || command[at] == "exat") return until(at + 1, command[at] == "exat" ? 1000ms : 1ms);
  }
  return std::nullopt;
}

/// SET key v IFEQ v
bool is_renewal(const std::vector<std::string>& command) {
  if (command.front() != "set" || command.size() < 5) return false;
  const auto option = std::find(command.begin() + 3, command.end() - 1, "ifeq");
  return option != command.end() - 1 && *std::next(option) == command[2];
}

}  // namespace

KeyWatch::KeyWatch(Pacer& pacer, World& world, const Proxy& proxy, ProcessId node, const std::vector<NamedLock>& locks)
    : pacer_(pacer), world_(world), proxy_(proxy), node_(node), locks_(locks), socket_(pacer.io()) {}

void KeyWatch::connect(const Tcp::endpoint& server) {
  socket_.close();
  unread_.clear();
  pending_.clear();
  IoError error;
  error = socket_.connect(server, error);
  const std::string commands = "HELLO 3\r\nPSUBSCRIBE " + std::string(channel_pattern) + "\r\nMONITOR\r\n";
  if (!error) socket_.write_some(boost::asio::buffer(commands), error);
  if (error) throw CannotEnact("cannot watch the keys of a Redis server: " + error.message());
  read();
}

void KeyWatch::forget() {
  for (auto& [lock, record] : records_) record.token = 0;
}

void KeyWatch::read() {
  boost::asio::async_read_until(socket_, boost::asio::dynamic_buffer(unread_), "\r\n",
                                [this](IoError error, std::size_t size) {
                                  if (error) return;
                                  pacer_.catch_up();
                                  const std::string line = unread_.substr(0, size - 2);
                                  unread_.erase(0, size);
                                  take_line(line);
                                  read();
                                });
}

void KeyWatch::take_line(const std::string& line) {
  if (line.starts_with('-')) throw CannotEnact("cannot watch the keys of a Redis server, which answers " + line);
  if (line.starts_with("__keyspace@") && line != channel_pattern) {
    key_ = line.substr(line.find(':') + 1);
  } else if (!key_.empty() && !line.starts_with('$')) {
    const Event event{std::exchange(key_, ""), line};
    if (event.name == "expired" || event.name == "evicted")
      record(event, {}, {""});
    else
      pending_.push_back(event);
  } else if (line.starts_with('+') && line.find("] \"") != std::string::npos) {
    take_command(line);
  }
}

/// +1700000000.123456 [0 127.0.0.1:40001] "set" "job" ...
void KeyWatch::take_command(const std::string& line) {
  const std::size_t source_end = line.find(']');
  if (const std::size_t colon = line.rfind(':', source_end); colon != std::string::npos)
    caller_ = proxy_.client_at(static_cast<std::uint16_t>(std::strtol(&line[colon + 1], nullptr, 10)));
  std::vector<std::string> command;
  std::istringstream words(boost::to_lower_copy(line.substr(source_end + 1)));
  for (std::string word; words >> std::quoted(word);) command.push_back(word);
  for (const Event& event : std::exchange(pending_, {})) record(event, caller_, command);
}

/// A key without a lock's name, such as its hash, is that of the lock which its creator asks for.
Resource KeyWatch::lock_of(const std::string& key, ProcessId creator) const {
  if (const Resource named = lock_named_in(key, locks_)) return named;
  for (const auto& [lock, record] : records_)
    if (record.key == key) return lock;
  const std::span<const Fact> facts = world_.trace().facts();
  const auto last = std::find_if(facts.rbegin(), facts.rend(), [creator](const Fact& fact) {
    return fact.process == creator && fact.kind == FactKind::acquire_started;
  });
  return last == facts.rend() ? Resource() : last->resource;
}

void KeyWatch::record(const Event& event, ProcessId client, const std::vector<std::string>& command) {
  if (!pacer_.has_begun()) return;
  const std::string& verb = command.front();
  const bool is_hash_write = event.name == "hset" || event.name == "hincrby";
  // Of a library's keys for one lock, the lock's own has its very name, or else is the first that is set if absent.
  const bool is_conditional = verb == "setnx" || std::count(command.begin(), command.end(), "nx") > 0;
  const Resource lock = lock_of(event.key, is_conditional ? client : ProcessId());
  if (!lock) return;
  Record& record = records_[lock];
  if (event.key == world_.trace().name_of(lock) || (record.key.empty() && (is_conditional || is_hash_write)))
    record.key = event.key;
  if (event.key != record.key) return;

  Fact fact{.process = node_, .peer = client, .resource = lock, .token = record.token};
  if (client) fact.acquisition = dynamic_cast<ClientProcess&>(world_.process(client)).view().serving();
  const std::optional<Duration> ttl = ttl_in(command);
  const std::int64_t deadline = ttl ? (world_.process(node_).wall_now() + *ttl).ns() : no_deadline;
  if (event.name == "set" && record.token != 0 && is_renewal(command)) {
    if (std::count(command.begin() + 3, command.end(), "keepttl") > 0) return;
    fact.kind = FactKind::key_retimed;
    fact.value = deadline;
  } else if (event.name == "set" || (record.token == 0 && (is_hash_write || event.name == "incrby"))) {
    fact.kind = FactKind::key_set;
    fact.value = deadline;
    fact.extra = static_cast<std::int64_t>(record.token);
    fact.token = record.token = owner_token_of(fact.acquisition).value;
  } else if (record.token == 0) {
    return;
  } else if (event.name == "expire" && verb.find("expire") != std::string::npos) {
    fact.kind = FactKind::key_retimed;
    fact.value = deadline;
  } else if (event.name == "del" || event.name == "expired" || event.name == "evicted") {
    fact.kind = event.name == "del"       ? FactKind::key_deleted
                : event.name == "expired" ? FactKind::key_expired
                                          : FactKind::key_evicted;
    record.token = 0;
  } else {
    return;
  }
  world_.recorder().record(fact);
}

}  // namespace lockstep::confirm
