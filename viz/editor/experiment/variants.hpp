// The variants that a click adds: a lock, alone or with fencing or renewal, as the fewest overrides of a scenario.
// They keep its TTL, its run length and all its faults.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "lab/scenario/format/scenario.hpp"
#include "viz/editor/fencing_edits.hpp"

namespace lockstep {
struct Algorithm;
}

namespace lockstep::viz {

/// A variant's name is its lock's, followed by this or by the ending of a FencingChoice.
inline constexpr const char* renewal_ending = " + renewal";
/// Of stored experiments: fenced as the scenario is, or else with reads and writes.
inline constexpr const char* released_fencing_ending = " + fencing";

struct MadeVariant {
  Json overrides{};  ///< null: it cannot be made
  std::string problem{};
};

class VariantMaker {
 public:
  /// `scenario`: in the form of the experiment's file.
  VariantMaker(Json scenario, std::string file);

  MadeVariant make(const std::string& name) const;
  /// With another lock, which has fencing if the scenario's has and it can.
  std::optional<Json> scenario_with(const std::string& lock) const;
  /// The scenario's own, those that are usually compared, and those that the experiment names.
  std::vector<std::string> locks() const;
  /// The scenario's lock alone and with its own fencing, or else with as much as it can have.
  Json first_variants() const;

 private:
  std::vector<Json> server_choices(const Algorithm& lock) const;
  Json lock_overrides(const Algorithm& lock) const;
  std::string add_fencing(const Algorithm& lock, const std::string& ending, Json& overrides) const;
  MadeVariant fitted(Json overrides) const;

  Json json_;
  std::string file_;
  std::optional<Scenario> scenario_;
  std::string own_lock_;
};

/// The experiment of `after`, or else that of `before`. Variants that a click made stay true to their names, and
/// pointers follow their faults. Expectations about points that are gone go with them.
Json experiment_after_edit(const Json& before, const Json& after, const std::string& file);

/// "variants", "parameters" and so on; `absent` unless the scenario's experiment has one of that type.
Json experiment_part(const Json& scenario, const char* key, const Json& absent = Json::object());

}  // namespace lockstep::viz
