#include "lab/report/cause_json.hpp"

#include "sim/services/list/words.hpp"

namespace lockstep {

Json json_of(const Trace& trace, const Violation& violation, const Cause& cause) {
  const auto names = [&trace](const std::vector<ProcessId>& processes) {
    Json list = Json::array();
    for (const ProcessId one : processes) list.push_back(trace.name_of(one));
    return list;
  };
  Json faults = Json::array(), events = Json::array();
  std::vector<bool> is_fault(cause.steps.size());
  for (const CauseFault& one : cause.faults) {
    Json item = {{"text", one.text}, {"step", one.step ? Json(*one.step + 1) : Json()}};
    if (one.step) is_fault[*one.step] = true;
    if (const std::optional<FaultOccurrence>& fault = one.occurrence)
      item.update({{"index", fault->fault},
                   {"processes", names(fault->processes)},
                   {"at_ns", fault->at.ns()},
                   {"for_ns", fault->lasts ? Json(fault->lasts->count()) : Json()}});
    faults.push_back(std::move(item));
  }
  for (std::size_t i = 0; i < cause.steps.size(); ++i)
    if (const CauseStep& step = cause.steps[i]; !is_fault[i])
      events.push_back({{"text", timed_text_of(step)},
                        {"step", i + 1},
                        {"at_ns", step.at.ns()},
                        {"process", step.process ? Json(trace.name_of(step.process)) : Json()},
                        {"kind", step.fact                                ? name_of(trace.facts()[*step.fact].kind)
                                 : step.kind == CauseStep::Kind::decision ? "decision"
                                                                          : "deadline"},
                        {"label", step.label},
                        {"lines", step.lines}});
  return {{"text", describe(cause)},
          {"check", name_of(violation.check)},
          {"at_ns", violation.at.ns()},
          {"clients", names(violation.clients)},
          {"mechanism", name_of(cause.mechanism)},
          {"fault_test", cause.fault_test == FaultTest::minimal      ? "minimal"
                         : cause.fault_test == FaultTest::sufficient ? "sufficient"
                                                                     : "untested"},
          {"begin_shift_ns", cause.begin_shift.count()},
          {"wait_shift_ns", cause.wait_shift.count()},
          {"faults", std::move(faults)},
          {"events", std::move(events)},
          {"broken", nullptr},
          {"reason", cause.reason},
          {"remark", cause.remark}};
}

}  // namespace lockstep
