// All that a run's service has to show, as one.
#pragma once

#include <memory>

#include "sim/service/state/reader.hpp"

namespace lockstep {

class ServiceState {
 public:
  /// `service`: its name in scenarios. `sink`: see StateReader.
  ServiceState(std::string_view service, const Trace& trace, StateReader::Sink* sink = nullptr);

  void read(const Fact& event) {
    for (const auto& reader : readers_) reader->read(event);
  }
  void pass_time(TrueTime now) {
    for (const auto& reader : readers_) reader->pass_time(now);
  }

  // Each as that of StateReader.
  /// Those about an election come first.
  std::vector<StateTable> tables(TrueTime now) const;
  /// Of the first reader that has one; an election comes before that.
  std::string summary() const;
  bool replaces_keys() const;
  bool has_had_election() const;

 private:
  std::vector<std::unique_ptr<StateReader>> readers_;
};

}  // namespace lockstep
