#include "lab/report/cause_json.hpp"

#include "sim/services/list/words.hpp"

namespace lockstep {

CauseJson::CauseJson(const Trace& trace, const Violation& violation, const Cause& cause, CauseSteps numbered)
    : steps(std::move(numbered)), is_one_sentence(is_one_pause(cause)) {
  const auto names = [&trace](const std::vector<ProcessId>& processes) {
    Json list = Json::array();
    for (const ProcessId one : processes) list.push_back(trace.name_of(one));
    return list;
  };
  Json faults = Json::array(), events = Json::array(), broken;
  for (const Cause& clause : clauses_of(cause)) {
    const Evidence& first = clause.evidence.front();
    if (first.kind == Evidence::Kind::breach) {
      broken = first.detail;
      continue;
    }
    if (first.fault == 0) continue;
    Json item = {{"text", describe(trace, clause)}, {"step", nullptr}};
    for (std::size_t i = 0; i < steps.steps.size(); ++i)
      if (steps.steps[i].fault == first.fault) item["step"] = i + 1;
    if (const std::optional<FaultOccurrence>& fault = first.occurrence)
      item.update({{"index", fault->fault},
                   {"processes", names(fault->processes)},
                   {"at_ns", fault->at.ns()},
                   {"for_ns", fault->lasts ? Json(fault->lasts->count()) : Json()}});
    faults.push_back(std::move(item));
  }
  for (std::size_t i = 0; i < steps.steps.size(); ++i)
    if (const CauseStep& step = steps.steps[i]; step.fault == 0)
      events.push_back({{"text", step.text},
                        {"step", i + 1},
                        {"at_ns", step.at.ns()},
                        {"process", step.process ? Json(trace.name_of(step.process)) : Json()},
                        {"kind", step.fact ? name_of(trace.facts()[*step.fact].kind) : "deadline"},
                        {"label", step.label}});
  value = {{"text", describe(trace, cause)},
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
           {"broken", std::move(broken)},
           {"reason", steps.reason},
           {"remark", steps.remark}};
}

}  // namespace lockstep
