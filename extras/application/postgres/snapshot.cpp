#include "extras/application/postgres/snapshot.hpp"

#include <dirent.h>
#include <fmt/format.h>
#include <sys/stat.h>

#include <algorithm>

#include "sim/kernel/lock_error.hpp"

namespace lockstep::application::postgres {

namespace fs = std::filesystem;

namespace {

std::string database_folder(std::uint32_t database) {
  return database == 0 ? "global" : fmt::format("base/{}", database);
}

}  // namespace

Replica::Replica(Installation& installation, const fs::path& source)
    : source_(source), server_(installation, source), own_(server_, "template1") {}

/// Those of relations, whose names begin with a digit.
Replica::Files Replica::files_in(const fs::path& folder) {
  const std::unique_ptr<DIR, int (*)(DIR*)> listing(opendir(folder.c_str()), closedir);
  if (!listing) throw RunError("cannot read " + folder.string());
  Files files;
  struct stat status {};
  while (const dirent* entry = readdir(listing.get()))
    if (entry->d_name[0] >= '0' && entry->d_name[0] <= '9' &&
        fstatat(dirfd(listing.get()), entry->d_name, &status, 0) == 0)
      files[entry->d_name] = {status.st_size, status.st_mtim.tv_sec * 1'000'000'000 + status.st_mtim.tv_nsec};
  return files;
}

void Replica::reset(std::uint32_t database) {
  own_.take_turn({Turn::Task::drop_buffers, database});
  const std::string folder = database_folder(database);
  const fs::path from = source_ / folder, to = server_.data() / folder;
  if (!initial_.contains(database)) initial_[database] = files_in(from);
  Files present = files_in(to);
  for (const auto& [name, state] : initial_[database]) {
    if (const auto found = present.extract(name); found && found.mapped() == state) continue;
    fs::remove(to / name);
    fs::copy_file(from / name, to / name);
    fs::permissions(to / name, fs::perms::all);  // the server may run as another user
    fs::last_write_time(to / name, fs::last_write_time(from / name));
  }
  for (const auto& created : present) {
    fs::remove(to / created.first);
    // The cache of the catalogs' descriptions may name a relation's main file. The next backend rebuilds it.
    if (created.first.find('_') == std::string::npos) fs::remove(to / "pg_internal.init");
  }
}

bool Replica::has_moved_catalog(std::uint32_t database) const {
  const std::string map = database_folder(database) + "/pg_filenode.map";
  return content_of(source_ / map) != content_of(server_.data() / map);
}

Snapshot::Snapshot(Installation& installation, GatedServer* setup) : installation_(installation) {
  if (setup == nullptr) return;
  data_ = setup->data();
  catalog_ = read_catalog(*setup);
  Backend own(*setup, "template1");
  const bool holds_lock = !own.query("BEGIN; CHECKPOINT; SELECT FROM pg_locks WHERE locktype = 'advisory'").empty();
  // A checkpoint leaves out unlogged tables.
  for (const auto& database : catalog_.logins.databases) own.take_turn({Turn::Task::flush_buffers, database.second});
  own.terminate();
  if (holds_lock)
    throw RunError("No verdict: the test holds an advisory lock, which no run would have. Take it in a process.");
  if (!fs::is_empty(data_ / "pg_tblspc")) throw RunError("No verdict: a tablespace cannot be reset for each run.");
}

std::unique_ptr<Replica> Snapshot::take() {
  if (const std::lock_guard guard(mutex_); !idle_.empty()) {
    std::unique_ptr<Replica> replica = std::move(idle_.back());
    idle_.pop_back();
    return replica;
  }
  auto replica = std::make_unique<Replica>(installation_, data_.empty() ? installation_.empty_data() : data_);
  // Its crash recovery has emptied the unlogged tables.
  for (const auto& database : catalog_.logins.databases) replica->reset(database.second);
  return replica;
}

void Snapshot::give_back(std::unique_ptr<Replica> replica, const std::set<std::uint32_t>& databases) {
  constexpr std::ptrdiff_t log_segments_max = 20;  // without checkpoints, the write-ahead log only grows
  if (std::distance(fs::directory_iterator(replica->server().data() / "pg_wal"), {}) > log_segments_max) return;
  const auto has_moved = [&replica](std::uint32_t database) { return replica->has_moved_catalog(database); };
  if (has_moved(0) || std::any_of(databases.begin(), databases.end(), has_moved)) return;
  replica->reset(0);
  for (const std::uint32_t database : databases) replica->reset(database);
  const std::lock_guard guard(mutex_);
  idle_.push_back(std::move(replica));
}

}  // namespace lockstep::application::postgres
