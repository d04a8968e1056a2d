// What ZooKeeper and etcd have in common: sessions or leases, a queue of records for each lock, and watches on them.
//
// The queues are the leader's. In a trace without details they are what the replies have shown, so a record that ends
// unseen stays until a reply reveals that.
#pragma once

#include "sim/service/state/reader.hpp"

namespace lockstep {

class QueueReader : public StateReader {
 public:
  /// In the service's terms.
  struct Terms {
    std::string_view record, session, sessions_title, timeout;
  };
  QueueReader(const Trace& of, Sink* sink, const Terms& terms) : StateReader(of, sink), terms_(terms) {}

  void add_tables(TrueTime now, std::vector<StateTable>& tables) const override;
  std::string summary() const override;
  bool replaces_keys() const override { return !queues_.empty(); }

 protected:
  struct Entry {
    ProcessId client{};
    std::uint64_t session = 0;
    std::uint64_t id = 0;  ///< by which watches name it
    std::string label;
  };

  virtual std::string label_of(Resource /*lock*/, std::uint64_t /*id*/) const { return ""; }
  void on_detail(const Detail& detail) override;
  /// It has lost its data.
  void forget_queues_of(ProcessId server);

  void open_session(const Fact& reply, Duration timeout);
  void renew_session(std::uint64_t session, TrueTime at);
  void end_session(std::uint64_t session, bool has_expired);

  /// Nothing happens if an entry has that id already.
  void join(Resource lock, Entry entry);
  void leave(Resource lock, std::uint64_t id);
  /// Entries before that of this session have ended unseen.
  void lead(Resource lock, std::uint64_t session);
  void watch(ProcessId client, Resource lock, std::uint64_t id);
  /// `has_fired`: the watched record is gone.
  void end_watch(ProcessId client, TrueTime at, bool has_fired);

 private:
  struct Session {
    ProcessId client{};
    Duration timeout{0};
    TrueTime renewed{};
  };
  struct Watch {
    Resource lock{};
    std::uint64_t id = 0;
  };
  template <class Predicate>
  void remove_if(Resource lock, Predicate is_it, bool has_expired);
  void show(Resource lock);
  std::string watched_by(ProcessId client) const;

  bool has_details() const { return !trace().details().empty(); }

  Terms terms_;
  ProcessId leader_{};
  std::map<Resource, std::vector<Entry>> earlier_;  // each queue before its last detail
  std::map<std::uint64_t, Session> sessions_;
  std::map<Resource, std::vector<Entry>> queues_;
  std::map<ProcessId, Watch> watches_;
  ProcessId expired_{};  // the last client whose record has expired, until the next release
  TrueTime woken_at_{};
  std::size_t woken_ = 0, woken_max_ = 0, woken_in_all_ = 0, wakings_ = 0;
  std::string first_expiry_;
};

}  // namespace lockstep
