// A throwaway PostgreSQL server whose backends run in turns (gate.hpp). It listens only in its own private folder.
#pragma once

#include "extras/application/postgres/gate.hpp"
#include "extras/application/postgres/installation.hpp"
#include "extras/spawn/local_socket.hpp"
#include "sim/kernel/time.hpp"

namespace lockstep::application::postgres {

/// One thread at a time uses it and its backends. Errors: RunError.
class GatedServer {
 public:
  /// On a copy of the data directory.
  GatedServer(Installation& installation, const std::filesystem::path& data);
  GatedServer(const GatedServer&) = delete;
  GatedServer& operator=(const GatedServer&) = delete;
  ~GatedServer();

  std::filesystem::path data() const { return folder_ / "data"; }
  void set_clock(Duration wall) { control_->wall_ns = wall.count(); }
  bool is_free(std::size_t slot) const { return control_->slots.at(slot).real_pid == 0; }

 private:
  friend class Backend;

  void await_input(const Descriptor& descriptor);

  Installation& installation_;
  std::filesystem::path folder_;
  std::shared_ptr<Control> control_;
  Descriptor gates_;
  std::unique_ptr<ProcessTree> processes_;
};

/// A connection, and the process that serves it. To destroy one that has not ended makes the server useless.
class Backend {
 public:
  using Rows = std::vector<std::vector<std::string>>;

  /// It waits for its startup message. Needs: the slot is free.
  Backend(GatedServer& server, std::size_t slot, std::uint64_t seed);
  /// Lockstep's own, of which a server has at most one.
  Backend(GatedServer& server, const std::string& database);

  void send(std::string_view bytes) { unsent_ += bytes; }
  void hang_up();
  void signal(int number);
  bool needs_turn() const;
  /// Returns what it has sent.
  std::string take_turn(const Turn& turn = {});
  const Report& report() const { return report_; }

  /// Needs: it waits for no other backend.
  Rows query(std::string_view sql);
  /// Returns when its process has ended, and so holds nothing.
  void terminate();

 private:
  void read_report();
  Rows exchange(std::string_view request);

  GatedServer& server_;
  Control::Slot& slot_;
  Descriptor socket_, gate_;
  Report report_;
  std::string unsent_;
};

}  // namespace lockstep::application::postgres
