// Makes a world's true time follow real time, and serves sockets and pipes in between.
#pragma once

#include <utility>  // before Asio 1.74, which uses std::exchange without it
//
#include <boost/asio/executor_work_guard.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/ip/tcp.hpp>
#include <chrono>
#include <functional>
#include <optional>

#include "extras/confirm/error.hpp"
#include "sim/model/world.hpp"

namespace lockstep::confirm {

using Tcp = boost::asio::ip::tcp;
using IoError = boost::system::error_code;
using RealClock = std::chrono::steady_clock;

class Pacer {
 public:
  explicit Pacer(std::function<bool()> is_interrupted) : is_interrupted_(std::move(is_interrupted)) {}

  boost::asio::io_context& io() { return io_; }
  /// Time zero is now.
  void begin(World& world) {
    world_ = &world;
    zero_ = RealClock::now();
  }
  bool has_begun() const { return world_ != nullptr; }
  /// The longest stretch in which Lockstep did not run: its faults and facts may be late by so much.
  Duration longest_gap() const { return longest_gap_; }

  /// Runs the world up to the present. Each handler calls it before it touches the world.
  void catch_up() {
    if (world_ == nullptr) return;
    const TrueTime now(RealClock::now() - zero_);
    longest_gap_ = std::max(longest_gap_, now - world_->simulator().now());
    world_->run_until(now);
  }
  /// Runs one handler, or waits for a millisecond. Errors: Interrupted, and those of the handler.
  void step() {
    if (is_interrupted_()) throw Interrupted();
    io_.run_one_for(std::chrono::milliseconds(1));
    catch_up();
  }

 private:
  boost::asio::io_context io_{1};
  boost::asio::executor_work_guard<boost::asio::io_context::executor_type> keeps_waiting_{io_.get_executor()};
  std::function<bool()> is_interrupted_;
  World* world_ = nullptr;
  RealClock::time_point zero_;
  Duration longest_gap_{0};
};

/// A free port on loopback. It stays bound, so that no other program gets it while its listener is down.
class ReservedPort {
 public:
  explicit ReservedPort(boost::asio::io_context& io) : socket_(io, Tcp::v4()) {
    socket_.bind({boost::asio::ip::address_v4::loopback(), 0});
    socket_.set_option(Tcp::socket::reuse_address(true));
  }
  Tcp::endpoint address() const { return socket_.local_endpoint(); }
  std::string text() const { return std::to_string(address().port()); }

 private:
  Tcp::socket socket_;
};

}  // namespace lockstep::confirm
