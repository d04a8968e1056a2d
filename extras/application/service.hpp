// A server that processes connect to. It gets each request at the time of its arrival, and notes in the step what that
// has accessed. Connections are numbered by connections.hpp, and no number is used twice.
#pragma once

#include "extras/application/actions.hpp"
#include "extras/application/run_context.hpp"

namespace lockstep::application {

class Service {
 public:
  struct Output {
    std::size_t connection = 0;
    std::string bytes;
    std::size_t step = none, continuation = none;  ///< as in a ProcessEvent
    bool closes = false;
  };
  using Send = std::function<void(const Output&)>;

  struct Opening {
    std::size_t connection = 0, process = 0, restarts = 0;
    std::int64_t socket = 0;
    bool is_inherited = false;  ///< it has the state of the setup's socket
    std::size_t like = none;    ///< it has the state of this connection, which has closed
  };

  virtual ~Service() = default;

  // Errors: RunError.

  virtual void open(const Opening& opening) = 0;
  virtual bool is_open(std::size_t connection) const = 0;
  /// It may have closed already.
  virtual void close(std::size_t connection) = 0;
  /// Before it is sent: what the request alone tells. `connection` is none if the process has lost it.
  virtual void describe(std::size_t connection, const ProcessAction& request, Step& step) = 0;
  /// If the connection is still open, the request's step takes effect.
  virtual void receive(std::size_t connection, const ProcessAction& request) = 0;
  virtual bool owes_reply(std::size_t connection) const = 0;
  /// Of the setup, at `explore`.
  virtual void save(InitialData& initial) = 0;
};

}  // namespace lockstep::application
