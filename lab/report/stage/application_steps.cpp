#include "lab/report/stage/application_steps.hpp"

#include <fmt/format.h>

#include "sim/trace/abbreviated.hpp"
#include "sim/trace/application_facts.hpp"

namespace lockstep::stage {
namespace {

void add_application_request(const picture::Recording& recording, const exports::Exchange& exchange,
                             std::vector<Draft>& steps) {
  const Trace& trace = recording.trace();
  const exports::Trip& request = recording.story.trips[exchange.trip];
  const exports::Trip* const reply = exchange.reply ? &recording.story.trips[*exchange.reply] : nullptr;
  const Payload& sent = trace.payload(request.value);
  const std::string text = sent.text(), result = reply != nullptr ? trace.payload(reply->value).text() : "";
  const std::string_view who = trace.name_of(exchange.client);
  const TrueTime at = exchange.executed.value_or(request.sent);
  const std::size_t fact = std::min(picture::told(recording).find_fact(at, exchange.server, FactKind::command_executed),
                                    recording.fact_at(at));
  const bool is_effect = request.operation == application::op::call;
  Draft step{{.kind = request.token == 0 ? StepKind::other_request
                      : is_effect        ? StepKind::effect
                                         : StepKind::write,
              .subject = exchange.client,
              .detail = sent.source(),
              .begin = request.sent,
              .end = at,
              .fact = fact}};
  step.likeness.commands = text + '\n' + result;
  step.is_news = step.kind != StepKind::other_request;
  step.messages = {{exchange.client, exchange.server, abbreviated(text, 24), 0, request.arrivals.empty()}};
  if (reply == nullptr || reply->sent > at + 1ms) {
    step.clause = {fmt::format("{}: {} ({})", who, text,
                               reply != nullptr    ? "waits"
                               : exchange.executed ? "no reply"
                                                   : "never executed")};
    steps.push_back(step);
    if (reply == nullptr) return;
    step.messages.clear();
    step.likeness.values = {1};
    step.begin = reply->sent;
  }
  step.end = reply->sent;
  step.fact = reply->sent_fact;
  step.clause = {fmt::format("{}: {}{}{}", who, text, result.empty() ? "" : " \u2192 ", result)};
  step.messages.push_back(
      {exchange.server, exchange.client, abbreviated(result, 24), step.messages.size(), reply->arrivals.empty()});
  steps.push_back(std::move(step));
}

}  // namespace

std::vector<Draft> application_steps(const Scope& scope) {
  const picture::Recording& recording = scope.recording;
  std::vector<Draft> steps;
  for (const exports::Exchange& exchange : recording.story.exchanges)
    add_application_request(recording, exchange, steps);
  for (std::size_t i = 0; i < recording.fact_count(); ++i) {
    const Fact& fact = recording.fact(i);
    if (!application::fact::is_one(fact.kind)) continue;
    const bool fails = fact.kind == application::fact::failure, is_fault = fact.kind == application::fact::fault;
    steps.push_back({{.kind = fails                                                     ? StepKind::violation
                              : is_fault                                                ? StepKind::fault
                              : recording.trace().role_of(fact.process) == Role::client ? StepKind::remark
                                                                                        : StepKind::warning,
                      .subject = fact.process,
                      .detail = recording.trace().payload(fact.value).source(),
                      .tone = fails      ? picture::Tone::danger
                              : is_fault ? picture::Tone::world
                                         : picture::Tone::plain,
                      .begin = fact.at,
                      .end = fact.at,
                      .fact = i},
                     {picture::told(recording).sentence(i)},
                     {{fact.value}, ""}});
  }
  return steps;
}

}  // namespace lockstep::stage
