// The parts of the writer, for write*.cpp alone: which part writes what.
#pragma once

#include <string>
#include <string_view>

#include "lab/input/json_text.hpp"
#include "lab/scenario/format/scenario.hpp"
#include "lab/scenario/format/vocabulary.hpp"

namespace lockstep::writing {

/// A number as people write it: 40 rather than 40.0.
Json number(double value);
Json duration(Duration value);

template <class Enum>
Json word(std::span<const Word> words, Enum value) {
  return std::string(words[static_cast<std::size_t>(value)].name);
}

/// Appends a member without looking for one of the same name first.
void append(Json& object, std::string key, Json value);

// write_settings.cpp: what rows bind to members
enum class Write : std::uint8_t {
  changes,    ///< what differs from the default
  values,     ///< also defaults, unless they are "no" or zero
  everything  ///< these too
};
/// Appends the settings of a struct, without those that have no effect.
void write_settings(const ObjectSettings& settings, const void* object, Write what, Json& into);
Json value_of(const Setting& row, const void* value);
/// The default as documentation writes it; empty: there is none.
std::string default_text(const ObjectSettings& settings, const Setting& row);

// write.cpp
/// The name of a lock and all its options.
Json algorithm_of(const LockOptions& lock);

// write_processes.cpp
Json nodes_of(const Scenario& scenario);
Json store_of(const Scenario& scenario, const StoreSpec& store);

// write_network.cpp
Json network_of(const NetworkSpec& network);

// write_clients.cpp
/// The members "clients", "populations" and "jobs". Clients whose lock differs from the scenario's say how.
void write_clients(const Scenario& scenario, Json& root);

}  // namespace lockstep::writing
