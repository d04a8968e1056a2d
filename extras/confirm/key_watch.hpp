// Records what happens to the locks' keys on a real Redis, for the check of foreign releases and for the timeline.
//
// One RESP3 connection has both the keyspace notifications, which say what happened, and MONITOR, which says who did
// it. A command's notifications come before its line; a script's own line comes before those of its commands.
#pragma once

#include <map>

#include "extras/confirm/proxy.hpp"

namespace lockstep::confirm {

class KeyWatch {
 public:
  KeyWatch(Pacer& pacer, World& world, const Proxy& proxy, ProcessId node, const std::vector<NamedLock>& locks);

  /// After each start of the server.
  void connect(const Tcp::endpoint& server);
  /// The server has come back without its data.
  void forget();

 private:
  struct Event {
    std::string key, name;
  };
  struct Record {
    std::string key;
    std::uint64_t token = 0;  // zero: the key is absent
  };

  void read();
  void take_line(const std::string& line);
  void take_command(const std::string& line);
  Resource lock_of(const std::string& key, ProcessId creator) const;
  void record(const Event& event, ProcessId client, const std::vector<std::string>& command);

  Pacer& pacer_;
  World& world_;
  const Proxy& proxy_;
  ProcessId node_;
  const std::vector<NamedLock>& locks_;
  Tcp::socket socket_;
  std::string unread_;
  std::string key_;  // of a notification that has begun
  std::vector<Event> pending_;
  ProcessId caller_;  // of the last command that no script has issued
  std::map<Resource, Record> records_;
};

}  // namespace lockstep::confirm
