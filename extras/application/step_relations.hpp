// What the steps of a run have in common, in the user's terms: keys, tables and recorders.
#pragma once

#include "extras/application/record.hpp"

namespace lockstep::application {

using StepList = std::vector<std::size_t>;

bool changes_data(const Step& step);
/// The keys that both access and one of them writes.
std::set<std::string> conflicting_keys(const Step& one, const Step& other);
/// Its keys, tables and recorders, and whether it changes each. A table counts as changed before the commit too.
std::map<std::string, bool> data_of(const Step& step);
bool shares_data(const Step& one, const Step& other);

/// Those first that share the rarest words with `model`, such as the id of a row. Equal ones keep their order.
StepList by_likeness(const RunRecord& run, StepList steps, const Step& model);
/// For a commit or a continuation, the statement of its transaction that concerns `other` most. Else the step itself.
std::size_t statement_behind(const RunRecord& run, std::size_t step, const Step& other);
/// Of a statement that has waited, that of its last part.
const std::string& final_reply(const RunRecord& run, std::size_t step);

}  // namespace lockstep::application
