// The workload of an experiment's form: how many clients there are or how they arrive, and how long they think and
// hold.
#pragma once

#include <string>
#include <vector>

#include "viz/editor/process_edits.hpp"

namespace lockstep::viz {

struct WorkloadField {
  std::string name, label, value;
};

/// "once", "loop" or "arrivals"; empty if the clients differ in that, or there are none. Both take the editor's form.
std::string workload_kind(const Json& scenario);
/// Those that apply, with the first client's values.
std::vector<WorkloadField> workload_fields(const Json& scenario);

/// `field` is that of a WorkloadField, or a kind, which has no value. It applies to all clients.
Edit with_workload(Json scenario, const std::string& field, const std::string& value);

}  // namespace lockstep::viz
