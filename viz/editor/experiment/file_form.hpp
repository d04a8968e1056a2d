// An edited scenario as an experiment's file has it.
//
// The editor works on what to_json() writes, with every default spelt out. An experiment cannot: its pointers lead into
// the file as its author wrote it, and a variant with another lock inherits each option that the file states.
#pragma once

#include <string>
#include <vector>

#include "algorithms/command/child/lock_command.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep::viz {

/// The file's values; null unless it has an experiment.
Json experiment_file_at(const std::string& path, const LockCommand& command = {});

/// Does nothing if `from` has none.
void copy_experiment(const Json& from, Json& to);

/// What to_json() writes, with the experiment. Null: the scenario is invalid.
Json editors_form(const Json& scenario, const std::string& file);

/// Without the defaults other than the TTL, and without the texts and expectations that are about a single run.
/// If it has no title, it gets one that says what is compared.
Json short_form(Json edited, const std::string& file);

/// `filed` with the changes from `original`, which is its editor's form, to `edited`.
Json authors_form(const Json& filed, const Json& original, const Json& edited, const std::string& file);

/// Its own, or a variant's.
bool has_expectations(const Json& experiment);
/// Those at these places (experiment::Judged::place), with each list or object that then asserts nothing.
void remove_expectations(Json& scenario, const std::vector<std::string>& pointers);

/// Gives each variant about which the experiment expects nothing its entry of `by_variant`.
void add_missing_expectations(Json& experiment, const Json& by_variant);

}  // namespace lockstep::viz
