// One node of a scenario as a real server on loopback, through all its crashes and restarts.
#pragma once

#include <memory>

#include "extras/confirm/pacer.hpp"
#include "extras/confirm/recipes.hpp"
#include "extras/confirm/shifted_clock.hpp"

namespace lockstep::confirm {

class RealServer {
 public:
  /// Begins to start it. `folder` is its working directory, `data` a name that is new in it. `clock` may be null.
  RealServer(Pacer& pacer, const ServerStart& start, const TemporaryFolder& temporary, std::filesystem::path folder,
             const ShiftedClock* clock);
  ~RealServer();

  /// Called when a start has succeeded.
  std::function<void()> on_ready;

  Tcp::endpoint address() const { return ports_[0].address(); }
  bool is_ready() const { return state_ == State::ready; }
  /// Once it is ready: "Redis 7.0.15".
  const std::string& product() const { return product_; }

  void signal(int number) const;
  void crash(Ending how);
  void restart(bool has_data);
  /// Goes on with a start. Errors: CannotEnact, if the server has ended by itself or does not become ready.
  void poll();

 private:
  enum class State : std::uint8_t { down, due, starting, ready };
  struct Probe;

  void launch();
  void probe();
  void read_answer(const std::shared_ptr<Probe>& probe);
  [[noreturn]] void fail(const std::string& what) const;

  Pacer& pacer_;
  const Recipe& recipe_;
  std::array<ReservedPort, 2> ports_;
  ServerStart start_;
  const TemporaryFolder& temporary_;
  std::filesystem::path folder_;
  const ShiftedClock* clock_;
  std::vector<std::string> data_folders_;
  std::unique_ptr<ProcessTree> processes_;
  State state_ = State::due;
  std::shared_ptr<Probe> probe_;
  RealClock::time_point launched_, next_probe_;
  std::string product_;
};

}  // namespace lockstep::confirm
