// Every setting of a run, defaults included, as lines of a header: what the transcript needs so that somebody
// else can repeat the run without the scenario file at hand.
#pragma once

#include <string>
#include <vector>

#include "sim/service/settings.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep {

struct SettingLine {
  std::string name;
  std::string text;
};

std::vector<SettingLine> settings_of(const Scenario& scenario);
/// The lines of its faults, in their order.
std::vector<std::string> fault_texts(const Scenario& scenario);
/// Without its time: "pause alice, for 9s".
std::string fault_action_text(const FaultSpec& fault);

/// What its clients do when they lose a lock. Every result is printed with this assumption.
std::string describe_lock_loss(const Scenario& scenario);

/// "10ms", "uniform 1ms to 4ms", "median 50ms, p99.9 5s".
std::string words_of(const Distribution& distribution);

/// "a, b, c"; longer lists name the first ones and count the rest.
std::string listed(const std::vector<std::string>& items, std::size_t shown = 12);

// --- settings_text.cpp: what rows bind to members ---

/// All that there is to say about a struct, as its settings say it.
std::string told(const ObjectSettings& settings, const void* object);
/// A pattern of a row of `settings`, with the values of `object`.
std::string expanded(std::string_view pattern, const ObjectSettings& settings, const void* object);
/// "10s", "true", "none"; of nullptr "none".
std::string value_text(const Setting& row, const void* value);
/// The same of one of the values by its key; empty when there is no such key.
std::string value_text(const Values& values, std::string_view key);

}  // namespace lockstep
