// A variant of an experiment, made of the scenario's values by its overrides.
#pragma once

#include <span>

#include "lab/scenario/variation.hpp"

namespace lockstep {

/// The change of --variant has this pointer, and the variant's name as its value.
inline constexpr std::string_view variant_pointer = "/variant";

/// Whether a change at `outer` replaces what one at `inner` has made.
bool covers(std::string_view outer, std::string_view inner);

/// Equal for values that mean the same: 1s is 1000ms.
std::string meaning_of(const Json& value);

/// " --with /algorithm/ttl=5s", " --variant Redlock".
std::string flag_of(const Change& change);

/// Removes the settings that only other locks and services have, and returns their pointers.
std::vector<std::string> remove_foreign_settings(Json& scenario);

/// Removes the experiment, and what the file says about its own single run.
void remove_experiment(Json& scenario);

/// After changes that select another lock or service: removes the scenario's settings that the new one lacks, and
/// returns their pointers. What the changes themselves ask for stays, so that the reader refuses it if it is foreign.
std::vector<std::string> remove_inherited_settings(std::span<const Change> made, Json& scenario);

struct AppliedChanges {
  std::vector<std::string> removed;  ///< by remove_inherited_settings()
  std::vector<Problem> problems;
};
/// Those of --with or of a variant, in their order, and then remove_inherited_settings().
AppliedChanges apply_changes(std::span<const Change> changes, Json& scenario, const LockCommand& command = {});
/// Needs: `variant` is an object. Its keys that are no pointers are ignored.
AppliedChanges apply_variant(const Json& variant, Json& scenario, const LockCommand& command = {});

/// Makes an ordinary scenario of a file with an experiment.
std::optional<Problem> select_variant(const std::string& name, Json& file, const LockCommand& command = {});

}  // namespace lockstep
