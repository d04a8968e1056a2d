// The databases as the setup has left them, and the servers that give each run just these pages.
//
// A run's writes stay in the server's buffers, since nothing checkpoints. So to drop the buffers undoes them, and only
// the files that have grown, shrunk or taken an evicted page are copied again. That covers DDL, sequences and the order
// of rows, and a table costs nothing unless a run touches it. Transaction ids and new object ids go on counting.
#pragma once

#include "algorithms/command/child/known_answers.hpp"
#include "extras/application/postgres/catalog.hpp"

namespace lockstep::application::postgres {

/// The server of one job.
class Replica {
 public:
  Replica(Installation& installation, const std::filesystem::path& source);

  GatedServer& server() { return server_; }
  /// Zero means the catalogs that all databases share. Needs: no client is connected.
  void reset(std::uint32_t database);
  /// Whether a core catalog such as pg_class has moved to another file, as by VACUUM FULL. No reset undoes that.
  bool has_moved_catalog(std::uint32_t database) const;

 private:
  using Files = std::map<std::string, std::pair<std::int64_t, std::int64_t>>;  // with size and time of change
  static Files files_in(const std::filesystem::path& folder);

  std::filesystem::path source_;
  GatedServer server_;
  Backend own_;
  std::map<std::uint32_t, Files> initial_;
};

/// Shared by the runs of all threads. Errors: RunError.
class Snapshot {
 public:
  /// `setup` must stand still from now on. Without one, the databases are empty.
  Snapshot(Installation& installation, GatedServer* setup);

  const Catalog& catalog() const { return catalog_; }
  Installation& installation() const { return installation_; }
  /// By a hash of all that the server had received in its run.
  KnownAnswers& replies() { return replies_; }

  std::unique_ptr<Replica> take();
  /// Needs: all backends of clients have ended, and used only these databases.
  void give_back(std::unique_ptr<Replica> replica, const std::set<std::uint32_t>& databases);

 private:
  Installation& installation_;
  std::filesystem::path data_;
  Catalog catalog_;
  KnownAnswers replies_;
  std::mutex mutex_;
  std::vector<std::unique_ptr<Replica>> idle_;
};

}  // namespace lockstep::application::postgres
