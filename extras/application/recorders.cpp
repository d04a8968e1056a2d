#include "extras/application/recorders.hpp"

#include "lab/report/table.hpp"

namespace lockstep::application {
namespace {

/// Returns its number from 1, or that of the earlier effect with the same idempotency key.
std::size_t add_effect(std::vector<Effect>& effects, Effect effect, Step& step) {
  Access& access = step.accesses.emplace_back(Access{'\0' + step.name});
  for (std::size_t i = 0; effect.key && i < effects.size(); ++i)
    if (effects[i].key == effect.key) {
      step.reply = "same key, ignored";
      return i + 1;
    }
  access.writes = access.changes_value = true;
  effects.push_back(std::move(effect));
  return effects.size();
}

}  // namespace

void Recorders::describe(const ProcessAction& request, Step& step) {
  const bool reads = request.kind == "read";
  step.kind = !reads                                   ? Step::Kind::effect
              : request.fields.value("earlier", false) ? Step::Kind::handshake
                                                       : Step::Kind::read;
  step.name = request.fields.at("recorder");
  step.text = step.name + (reads ? ".calls" : "(" + request.fields.value("text", "") + ")");
  step.details = request.fields.value(request.fields.contains("details") ? "details" : "value", "");
}

bool Recorders::call(ProcessState& process, const ProcessAction& request) {
  using enum Fault::Kind;
  using enum Point::Side;
  const bool reads = request.kind == "read";
  steps_[{process.number, request.fields.at("call").get<std::int64_t>()}] = request.step;
  const auto found = run_.test.recorders.find(run_.record.steps[request.step].name);
  const RecorderSpec spec = reads || found == run_.test.recorders.end() ? RecorderSpec() : found->second;
  const Duration late = run_.planned(delay, before, request.step).value_or(0ns) +
                        run_.planned(slow_effect, before, request.step).value_or(0ns);
  const Duration arrival = run_.now() + run_.latency_of(process.number) + spec.takes + late;
  run_.in_flight_until(arrival, [this, &process, start = process.starts, request, reads] {
    Step& step = run_.take_effect(request.step);
    Json event = {{"event", reads ? "records" : "recorded"}, {"call", request.fields.at("call")}};
    event.update(reads ? read(request, step) : record(request, step));
    const std::string text = compact_text(event);
    deliver_(process, start, {.fields = text.substr(1, text.size() - 2), .step = request.step},
             run_.planned(slow_effect, during, request.step).value_or(0ns));
  });
  return spec.takes_at_most > 0ns;
}

void Recorders::note_response(const ProcessState& process, const Json& action) {
  const auto found = steps_.find({process.number, action.at("call").get<std::int64_t>()});
  if (found == steps_.end()) return;
  Step& step = run_.record.steps[found->second];
  const char* const outcome = step.accesses.empty()      ? "no effect, "
                              : !step.accesses[0].writes ? "same key, "
                              : run_.planned(Fault::Kind::failed_effect, Point::Side::after, found->second)
                                  ? "done, but "
                                  : "";
  step.reply = outcome + plain(action.value("text", ""));
}

Json Recorders::record(const ProcessAction& request, Step& step) {
  if (run_.planned(Fault::Kind::failed_effect, Point::Side::before, request.step)) {
    step.reply = "raises";
    return {{"failed", true}};
  }
  const Json key = request.fields.value("key", Json());
  const std::size_t number =
      add_effect(effects_[step.name],
                 {request.fields.at("value"), run_.name_of(step.process),
                  key.is_null() || key == Json("") ? std::nullopt : std::optional(key.dump()), run_.wall()},
                 step);
  Json fields = {{"number", number}};
  if (request.fields.value("first", false) && !step.accesses[0].writes)
    fields["value"] = effects_[step.name][number - 1].value;
  if (!run_.planned(Fault::Kind::failed_effect, Point::Side::after, request.step)) return fields;
  step.reply = "done, but raises";
  return {{"failed", true}};
}

Json Recorders::read(const ProcessAction& request, Step& step) {
  step.accesses = {{.key = '\0' + step.name}};
  Json values = Json::array(), names = Json::array(), times = Json::array();
  for (const Effect& effect : effects_[step.name]) {
    values.push_back(effect.value);
    names.push_back(effect.process);
    times.push_back(effect.wall / 1us);
  }
  return request.fields.value("log", false) ? Json{{"values", values}, {"processes", names}, {"times_us", times}}
                                            : Json{{"values", values}};
}

}  // namespace lockstep::application
