// Files that a scenario uses from outside its folder, by a path such as "../locks/x.lua" or through a symbolic link.
// They load like any other. But a stranger's scenario can name a private file, so nothing that is made to be passed on
// may have their content.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/input/json_text.hpp"

namespace lockstep {

/// Whether the file that `reference` leads to is neither in `folder` nor below it.
bool is_outside_folder(const std::string& reference, const std::string& folder);

/// Wherever `values` have the script or the measurements of such a file of the scenario file `source`, puts the
/// reference back as `source` has it.
void name_outside_files(Json& values, const std::string& source);

/// The same for values that will be saved in `folder`, with references that work from there. A file of measurements
/// must be named within the folder, so this links it there.
void name_outside_files_for_copy(Json& values, const std::string& source, const std::string& folder);

/// For whoever keeps a scenario while its files may change: a list of those that the values of a file in `folder` name,
/// with their present content.
Json list_outside_files(const Json& written, const std::string& folder);
/// As name_outside_files(), or with a `folder` as name_outside_files_for_copy(). Returns the references that it has
/// put.
std::vector<std::string> name_listed_files(Json& values, const Json& listed,
                                           const std::optional<std::string>& folder = {});

}  // namespace lockstep
