#include "lab/teach/grade/simplify.hpp"

#include <algorithm>
#include <array>

#include "lab/search/explore/menu.hpp"
#include "lab/search/explore/result.hpp"

namespace lockstep::grading {
namespace {

constexpr std::array<Duration, 15> round_lengths = {10ms, 100ms, 1s,  2s,  3s,  5s,   10s, 11s,
                                                    12s,  15s,   20s, 30s, 45s, 1min, 2min};

class Simplification {
 public:
  Simplification(const Exercise& exercise, const analysis::Contract& contract, Objection objection,
                 const Scenario& submitted)
      : exercise_(exercise),
        contract_(contract),
        objection_(std::move(objection)),
        submitted_(submitted),
        shown_(*objection_.shown_by) {}

  Objection result() {
    attempt([this](Scenario& simpler) {
      simpler.network = submitted_.network;
      simpler.seed = submitted_.seed;
    });
    simplify_starts();
    for (std::size_t i = 0; i < shown_.faults.size(); ++i)
      if (explore::is_injected(shown_.faults[i])) simplify_fault(i);
    simplify_starts();
    attempt([this](Scenario& simpler) { simpler.duration = std::min(simpler.duration, submitted_.duration); });
    return std::move(objection_);
  }

 private:
  template <class Change>
  bool attempt(const Change& change) {
    Scenario simpler = shown_;
    change(simpler);
    if (simpler == shown_) return true;
    try {
      std::optional<Objection> again =
          objection_to_variant(exercise_, contract_, simpler, run(simpler, {.events_max = exercise_.events_max}));
      if (!again || again->rule != objection_.rule) return false;
      objection_ = std::move(*again);
      shown_ = objection_.shown_by.value_or(simpler);
      return true;
    } catch (const RunError&) {
      return false;  // a variant without a verdict replaces nothing
    }
  }

  void simplify_starts() {
    if (!submitted_.arrivals.empty()) return;
    for (std::size_t i = 0; i < std::min(shown_.clients.size(), submitted_.clients.size()); ++i) {
      const Duration found = shown_.clients[i].starts.base();
      if (attempt([&](Scenario& simpler) { simpler.clients[i].starts = submitted_.clients[i].starts; })) continue;
      for (const Duration unit : std::array<Duration, 3>{1s, 100ms, 1ms}) {
        const auto start_at = [&](Duration start) {
          return attempt([&](Scenario& simpler) { simpler.clients[i].starts = Distribution::constant(start); });
        };
        if (start_at(found / unit * unit) || start_at(found / unit * unit + unit)) break;
      }
    }
  }

  /// A client that pauses is easier to picture than a server that keeps it waiting.
  void strike_client_instead(std::size_t i) {
    FaultSpec fault = shown_.faults[i];
    const auto is_waited_for = [&fault](const ClientSpec& client) { return client.name == fault.when->process; };
    if (fault.kind != FaultKind::stop || !fault.when ||
        std::none_of(shown_.clients.begin(), shown_.clients.end(), is_waited_for) ||
        fault.processes.front() == fault.when->process)
      return;
    std::vector<std::string> checked_before;
    const explore::Menu menu = explore::parse_menu(exercise_.fault_model, checked_before);
    fault.processes = {fault.when->process};
    for (const Duration length : round_lengths) {
      fault.lasts = Distribution::constant(length);
      if (!explore::is_on_menu(fault, menu, shown_) || attempt([&](Scenario& simpler) { simpler.faults[i] = fault; }))
        return;
    }
  }

  void simplify_fault(std::size_t i) {
    attempt([i](Scenario& simpler) { simpler.faults[i].after = {}; });
    strike_client_instead(i);
    const FaultSpec fault = shown_.faults[i];
    if (!fault.lasts && fault.kind != FaultKind::stop) return;  // to stay down is simpler than to restart
    for (const Duration length : round_lengths)
      if ((fault.lasts && length >= fault.lasts->base()) ||
          attempt([&](Scenario& simpler) { simpler.faults[i].lasts = Distribution::constant(length); }))
        return;
  }

  const Exercise& exercise_;
  const analysis::Contract& contract_;
  Objection objection_;
  const Scenario& submitted_;
  Scenario shown_;  // objection_.shown_by
};

}  // namespace

Objection simplified(const Exercise& exercise, const analysis::Contract& contract, Objection objection,
                     const Scenario& submitted) {
  if (!objection.shown_by) return objection;
  return Simplification(exercise, contract, std::move(objection), submitted).result();
}

Objection without_needless_faults(const Exercise& exercise, const analysis::Contract& contract, Objection objection,
                                  Scenario submitted) {
  if (objection.rule.empty() || submitted.faults.empty()) return objection;
  submitted.faults.clear();
  submitted.choices.clear();
  std::optional<Objection> calm =
      objection_to_variant(exercise, contract, submitted, run(submitted, {.events_max = exercise.events_max}));
  if (!calm || calm->rule != objection.rule) return objection;
  calm->reason += " (without the exercise's own faults)";
  return std::move(*calm);
}

}  // namespace lockstep::grading
