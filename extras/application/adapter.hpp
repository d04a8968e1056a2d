// The user's code, which runs in an adapter: README.md has the protocol.
//
// A process's answers depend on its own events alone. So they are cached, and the adapter gets a process's events only
// from the first one on that is new. It then repeats the earlier ones, which also tests that it is deterministic.
#pragma once

#include <functional>
#include <memory>
#include <mutex>

#include "algorithms/command/child/child_process.hpp"
#include "algorithms/command/child/known_answers.hpp"
#include "extras/spawn/local_socket.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep::application {

/// Shared by the runs of all threads.
struct Adapter {
  std::string command;
  std::chrono::seconds patience{60};  ///< for one answer
  /// The socket that forks a process, by its name and number of restarts. Empty: the adapter does not fork.
  std::function<std::string(const std::string& identity)> forks{};

  KnownAnswers known{};
  std::mutex mutex{};
  std::vector<std::unique_ptr<ChildProcess>> idle{};
};

/// The processes of one run. Errors: RunError.
class Conversations {
 public:
  enum class Cache : std::uint8_t { used, compared, unused };

  Conversations(Adapter& adapter, Cache cache) : adapter_(adapter), cache_(cache) {}
  Conversations(const Conversations&) = delete;
  Conversations& operator=(const Conversations&) = delete;
  ~Conversations();

  /// Returns its number.
  std::size_t add(const std::string& name, std::size_t restarts);
  /// `fields`: the members of the event's JSON object, without `client`.
  Json answer(std::size_t process, const std::string& fields);
  /// False once the command has died or has answered with an error.
  bool has_child() const { return child_ != nullptr; }

 private:
  struct Conversation {
    std::string name, identity;
    std::uint64_t history = 0;
    std::string unsent{};
    std::vector<std::uint64_t> unsent_histories{};
    Descriptor socket{-1};
  };

  std::string ask_child(std::string_view input, std::size_t lines);
  std::string ask_fork(Conversation& process);
  Json checked(const std::string& answer);

  Adapter& adapter_;
  Cache cache_;
  std::unique_ptr<ChildProcess> child_;
  std::vector<Conversation> processes_;
};

}  // namespace lockstep::application
