#include "lab/scenario/format/client_defaults.hpp"

#include <fmt/format.h>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/step_search.hpp"

namespace lockstep {
namespace {

std::string_view signal_name_of(const Algorithm& algorithm) {
  return algorithm.loss_signal_name.empty() ? "a refused renewal" : algorithm.loss_signal_name;
}

bool has_extend_step(const std::vector<Step>& steps) {
  return any_step(steps, [](const Step& step) { return step.kind == StepKind::extend; });
}

std::string reaction_to_signal(const ClientSpec& client, const Algorithm& algorithm, bool renews) {
  const bool watches = watches_for_loss(client, algorithm);
  const std::string_view signal = signal_name_of(algorithm);
  if (algorithm.loss_signal == LossSignal::never) {
    if (watches && renews)
      return fmt::format("abandons its work on {}, although the real library does not report one", signal);
    return "gets no signal from this lock while it works";
  }
  if (algorithm.loss_signal_name.empty() && !renews) return "gets no signal (nothing renews the lock)";
  if (watches) return fmt::format("abandons its work on {}", signal);
  return fmt::format(R"(does not watch for {} ("on_refused_renewal": "leave" would))", signal);
}

}  // namespace

bool watches_for_loss(const ClientSpec& client, const Algorithm& algorithm) {
  if (client.on_refused_renewal == OnNews::by_lock) return algorithm.loss_signal == LossSignal::callback;
  return client.on_refused_renewal == OnNews::act;
}

ServerDeath server_death_of(const Scenario& scenario, const ClientSpec& client, const Algorithm& algorithm) {
  if (client.if_server_dies != ServerDeath::by_lock) return client.if_server_dies;
  if (scenario.network.datagrams) return ServerDeath::unnoticed;
  // A client that looks for another node keeps no requests for this one.
  if (algorithm.if_server_dies == ServerDeath::resends && !(scenario.access == Values())) return ServerDeath::fails;
  return algorithm.if_server_dies;
}

Duration keeps_connection_for(const ClientSpec& client, const Algorithm& algorithm) {
  if (client.after_timeout == AfterTimeout::by_lock) return algorithm.keeps_connection_for;
  return client.after_timeout == AfterTimeout::reconnect ? Duration(0) : Duration::max();
}

std::string_view name_of(LossSignal signal) {
  if (signal == LossSignal::never) return "never";
  return signal == LossSignal::watchable ? "watchable" : "callback";
}

std::string describe_loss_signal(const Algorithm& algorithm) {
  if (algorithm.loss_signal == LossSignal::never) return "none";
  return fmt::format(
      "{}, {}", signal_name_of(algorithm),
      algorithm.loss_signal == LossSignal::callback ? "an obligatory callback" : "if the program watches");
}

std::string describe_loss_reaction(const Scenario& scenario, const ClientSpec& client) {
  const LockOptions& options = scenario.algorithm_of(client);
  const Algorithm* algorithm = find_algorithm(options.name);
  if (algorithm == nullptr) return "";
  std::string text = reaction_to_signal(client, *algorithm, options.extension || has_extend_step(client.does));
  if (client.on_failed_renewal == OnNews::act)
    text += ", and abandons its work when a renewal fails or its session is suspended";
  if (client.on_expiry == OnExpiry::abort) text += ", and abandons its work when the lease expires on its own clock";
  if (client.on_expiry == OnExpiry::check_before_write)
    text += ", and checks the expiry on its own clock before each write";
  return text;
}

}  // namespace lockstep
