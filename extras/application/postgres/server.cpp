#include "extras/application/postgres/server.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <poll.h>
#include <sys/mman.h>
#include <sys/socket.h>

#include <cerrno>
#include <csignal>
#include <thread>

#include "extras/application/postgres/wire.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/kernel/lock_error.hpp"

namespace lockstep::application::postgres {
namespace {

namespace fs = std::filesystem;

// Nothing but a backend may change data or write it to a file: snapshot.hpp relies on that.
constexpr std::string_view server_settings =
    "--listen_addresses= --unix_socket_directories=.. --dynamic_shared_memory_type=mmap --shared_buffers=32MB "
    "--fsync=off --full_page_writes=off --wal_level=minimal --max_wal_senders=0 --wal_recycle=off --wal_init_zero=off "
    "--checkpoint_timeout=1d --max_wal_size=100GB --bgwriter_lru_maxpages=0 --autovacuum=off --track_counts=off "
    "--max_worker_processes=0 --max_parallel_workers_per_gather=0 --max_parallel_maintenance_workers=0 --jit=off "
    "--synchronize_seqscans=off --restart_after_crash=off --log_min_messages=fatal --update_process_title=off "
    "--max_connections=200 --huge_pages=off";

std::shared_ptr<Control> map_control(const fs::path& path) {
  const Descriptor file(open(path.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  void* const mapped = posix_fallocate(file.get(), 0, sizeof(Control)) == 0
                           ? mmap(nullptr, sizeof(Control), PROT_READ | PROT_WRITE, MAP_SHARED, file.get(), 0)
                           : MAP_FAILED;
  if (mapped == MAP_FAILED) throw RunError("cannot write " + path.string());
  return {static_cast<Control*>(mapped), [](Control* control) { munmap(control, sizeof(Control)); }};
}

}  // namespace

GatedServer::GatedServer(Installation& installation, const fs::path& data)
    : installation_(installation),
      folder_(installation.new_folder()),
      control_(map_control(folder_ / "control")),
      gates_(listen_at_socket(folder_ / "gate")) {
  for (const char* name : {"control", "gate"}) fs::permissions(folder_ / name, fs::perms::all);
  processes_ =
      installation.launch(folder_,
                          fmt::format(R"(cp -a "$2" copy && rm -f copy/postmaster.pid && mv copy data &&
                                      LD_BIND_NOW=1 LD_PRELOAD=./shim.so exec "$1/postgres" -D data {} {})",
                                      server_settings, installation.major_version() >= 18 ? "--io_method=sync" : ""),
                          data);
  installation.await([this] {
    std::this_thread::sleep_for(2ms);
    if (processes_->status()) fail_with_log("PostgreSQL has not started.", folder_);
    return content_of(this->data() / "postmaster.pid").find("\nready") != std::string::npos;
  });
  if (content_of(folder_ / "log").find("LD_PRELOAD") != std::string::npos)
    fail_with_log("PostgreSQL has not loaded Lockstep's library. Is TMPDIR mounted noexec?", folder_);
}

GatedServer::~GatedServer() {
  processes_.reset();
  std::error_code error;
  fs::remove_all(folder_, error);
}

void GatedServer::await_input(const Descriptor& descriptor) {
  installation_.await([&] {
    pollfd watched{descriptor.get(), POLLIN, 0};
    if (poll(&watched, 1, 100) > 0) return true;
    if (processes_->status()) fail_with_log("PostgreSQL has stopped.", folder_);
    return false;
  });
}

Backend::Backend(GatedServer& server, std::size_t slot, std::uint64_t seed)
    : server_(server), slot_(server.control_->slots.at(slot)) {
  SIM_ASSERT(server.is_free(slot), "a slot has one backend at a time");
  server.control_->next_slot = slot;
  server.control_->next_seed = seed;
  socket_ = connect_to_socket(server.folder_ / ".s.PGSQL.5432");
  server.await_input(server.gates_);
  gate_ = Descriptor(accept4(server.gates_.get(), nullptr, nullptr, SOCK_CLOEXEC));
  if (gate_.get() < 0) throw RunError("too many connections to PostgreSQL: raise `ulimit -n`, or use fewer jobs");
  read_report();
}

/// Whatever the test has set for the role or the database must not apply to it.
Backend::Backend(GatedServer& server, const std::string& database) : Backend(server, slot_count - 1, 0) {
  std::string body = wire_integer(protocol_3);
  for (const char* field : {"user", "postgres", "database", database.c_str(), "idle_session_timeout", "0", ""})
    body.append(field) += '\0';
  exchange(wire_message(0, body));
}

void Backend::read_report() {
  server_.await_input(gate_);
  if (TEMP_FAILURE_RETRY(read(gate_.get(), &report_, sizeof report_)) != sizeof report_)
    fail_with_log("A backend of PostgreSQL has crashed.", server_.folder_);
  if (report_.wait == Wait::ended) slot_.real_pid = 0;
}

void Backend::hang_up() {
  shutdown(socket_.get(), SHUT_RDWR);
  unsent_.clear();
  signal(0);
}

void Backend::signal(int number) {
  if (report_.wait == Wait::ended) return;
  kill(slot_.real_pid, number);
  __atomic_store_n(&slot_.is_signalled, 1, __ATOMIC_SEQ_CST);
}

bool Backend::needs_turn() const {
  return report_.wait != Wait::ended &&
         (report_.wait == Wait::turn || (report_.wait == Wait::request && !unsent_.empty()) ||
          report_.until_ns <= server_.control_->wall_ns || __atomic_load_n(&slot_.is_signalled, __ATOMIC_SEQ_CST) != 0);
}

std::string Backend::take_turn(const Turn& turn) {
  SIM_ASSERT(report_.wait != Wait::ended, "a backend that has ended gets no turn");
  if (!unsent_.empty())
    unsent_.erase(0, static_cast<std::size_t>(std::max<ssize_t>(
                         ::send(socket_.get(), unsent_.data(), unsent_.size(), MSG_DONTWAIT | MSG_NOSIGNAL), 0)));
  __atomic_store_n(&slot_.is_signalled, 0, __ATOMIC_SEQ_CST);
  ::send(gate_.get(), &turn, sizeof turn, MSG_NOSIGNAL);
  read_report();
  if (report_.wait == Wait::request && !unsent_.empty()) report_.wait = Wait::turn;
  std::string output;
  std::array<char, 65536> block;
  for (ssize_t size; (size = recv(socket_.get(), block.data(), block.size(), MSG_DONTWAIT)) > 0;)
    output.append(block.data(), static_cast<std::size_t>(size));
  return output;
}

Backend::Rows Backend::exchange(std::string_view request) {
  send(request);
  std::string output;
  server_.installation_.await([&] {
    output += take_turn();
    return !needs_turn();
  });
  Rows rows;
  for (std::string_view rest = output; std::optional<WireMessage> message = next_message(rest);) {
    if (message->type == 'E')
      throw RunError(fmt::format("PostgreSQL has refused Lockstep: {}", message->error_field('M')));
    if (message->type != 'D') continue;
    rows.emplace_back();
    for (const auto& value : message->values()) rows.back().emplace_back(value.value_or(""));
  }
  if (report_.wait != Wait::request) throw RunError("the test's setup holds a lock in PostgreSQL: commit first");
  return rows;
}

Backend::Rows Backend::query(std::string_view sql) { return exchange(query_message(sql)); }

void Backend::terminate() {
  hang_up();
  if (report_.wait != Wait::request) signal(SIGTERM);
  server_.installation_.await([this] {
    if (report_.wait == Wait::commit) server_.control_->wall_ns = report_.until_ns;
    if (report_.wait != Wait::ended) take_turn();
    return report_.wait == Wait::ended;
  });
}

}  // namespace lockstep::application::postgres
