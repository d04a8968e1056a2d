#include "extras/confirm/real_server.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <unistd.h>

#include <csignal>
#include <cstdlib>
#include <fstream>
#include <iterator>

namespace lockstep::confirm {

struct RealServer::Probe {
  explicit Probe(boost::asio::io_context& io) : socket(io) {}
  Tcp::socket socket;
  std::array<char, 8192> block{};
  std::string answer;
};

RealServer::RealServer(Pacer& pacer, const ServerStart& start, const TemporaryFolder& temporary,
                       std::filesystem::path folder, const ShiftedClock* clock)
    : pacer_(pacer),
      recipe_(*recipe_of(start.scenario)),
      ports_{ReservedPort(pacer.io()), ReservedPort(pacer.io())},
      start_(start),
      temporary_(temporary),
      folder_(std::move(folder)),
      clock_(clock),
      data_folders_{start.data} {
  start_.ports = {ports_[0].text(), ports_[1].text()};
}

RealServer::~RealServer() {
  processes_.reset();
  std::error_code error;
  for (const std::string& data : data_folders_) std::filesystem::remove_all(folder_ / data, error);
}

void RealServer::signal(int number) const {
  if (processes_) processes_->signal(number);
}

void RealServer::crash(Ending how) {
  state_ = State::down;
  probe_.reset();
  if (!processes_) return;
  if (how != Ending::shutdown) return processes_->signal(SIGKILL);
  processes_->signal(SIGCONT);
  processes_->signal_first(recipe_.shutdown_signal);
}

void RealServer::restart(bool has_data) {
  if (!has_data)
    start_.data = data_folders_.emplace_back(fmt::format("{}-{}", data_folders_.front(), data_folders_.size()));
  state_ = State::due;
  launched_ = RealClock::now();
}

void RealServer::poll() {
  if (state_ == State::down) return;
  const std::optional<int> status = processes_ ? processes_->status() : std::optional(0);
  if (state_ == State::due) {
    if (status) return launch();
    if (RealClock::now() > launched_ + 10s) processes_->signal(SIGKILL);  // its shutdown hangs
    return;
  }
  if (status) fail(fmt::format("ended by itself with status {}", *status));
  if (state_ == State::ready) return;
  if (RealClock::now() > launched_ + 2min) fail("was not ready after 2 minutes");
  if (RealClock::now() > next_probe_) probe();
}

void RealServer::launch() {
  Launch launch = recipe_.launch(start_);
  launch.folder = folder_;
  // None of the user's settings for servers, such as PGDATA or ETCD_INITIAL_CLUSTER.
  const char* const path = std::getenv("PATH");
  launch.environment.push_back(fmt::format("PATH={}:/usr/bin:/bin", path != nullptr ? path : "/bin"));
  for (const char* name : {"LD_LIBRARY_PATH", "ETCD_UNSUPPORTED_ARCH"})
    if (const char* value = std::getenv(name)) launch.environment.push_back(fmt::format("{}={}", name, value));
  if (clock_ != nullptr) clock_->add_to(launch.environment);
  const int nothing = open("/dev/null", O_RDONLY | O_CLOEXEC);
  const int log = open((folder_ / "log").c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, 0600);
  processes_ = std::make_unique<ProcessTree>(launch, nothing, log, log, temporary_);
  close(nothing);
  close(log);
  state_ = State::starting;
  next_probe_ = launched_ = RealClock::now();
}

void RealServer::probe() {
  next_probe_ = RealClock::now() + 2s;  // unless this one fails sooner
  if (probe_) probe_->socket.close();
  probe_ = std::make_shared<Probe>(pacer_.io());
  probe_->socket.async_connect(address(), [this, probe = probe_](IoError error) {
    if (!error) probe->socket.write_some(boost::asio::buffer(recipe_.probe()), error);
    read_answer(probe);
  });
}

void RealServer::read_answer(const std::shared_ptr<Probe>& probe) {
  probe->socket.async_read_some(boost::asio::buffer(probe->block), [this, probe](IoError error, std::size_t size) {
    pacer_.catch_up();
    if (probe != probe_) return;
    const std::string& answer = probe->answer.append(probe->block.data(), size);
    if (answer.find(recipe_.ready) == std::string::npos) {
      if (!error) return read_answer(probe);
      next_probe_ = RealClock::now() + 5ms;
      return;
    }
    product_ = recipe_.identify(answer);
    probe_.reset();
    state_ = State::ready;
    if (clock_ != nullptr && !pacer_.has_begun()) clock_->check_use(*processes_, start_.node.name);
    if (on_ready) on_ready();
  });
}

void RealServer::fail(const std::string& what) const {
  std::ifstream file(folder_ / "log");
  const std::string log(std::istreambuf_iterator<char>(file), {});
  throw CannotEnact(fmt::format("{} ({}) {}. The end of its log:\n{}", start_.node.name, start_.program, what,
                                log.substr(log.size() - std::min<std::size_t>(log.size(), 1500))));
}

}  // namespace lockstep::confirm
