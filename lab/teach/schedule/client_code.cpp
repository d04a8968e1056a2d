#include "lab/teach/schedule/client_code.hpp"

#include <fmt/format.h>

#include <sstream>

#include "algorithms/user/user_locks.hpp"
#include "lab/analysis/index/wording.hpp"
#include "lab/teach/schedule/lock_call.hpp"
#include "sim/trace/store_operations.hpp"

namespace lockstep::schedule {
namespace {

std::string line_of_step(const Step& step) {
  const std::string data = step.name.substr(step.name.find('/') + 1);
  const std::string length = step.duration.is_constant() ? ' ' + exports::short_length(step.duration.base()) : "";
  switch (step.kind) {
    case StepKind::acquire:
      return "acquire " + step.name + (step.shared ? ", shared" : "");
    case StepKind::work:
      return "work" + length;
    case StepKind::sleep:
      return "sleep" + length;
    case StepKind::read:
      return "read " + data;
    case StepKind::write:
      return fmt::format("write {} {}{}", data, step.value ? fmt::format("= {}", *step.value) : "+ 1",
                         step.if_version ? " if unchanged" : "");
    case StepKind::take:
      return "take from " + data;
    case StepKind::raise_fence:
      return "raise fence of " + data;
    case StepKind::extend:
      return "renew " + step.name;
    case StepKind::release:
      return "release " + step.name;
    case StepKind::loop:
      break;
  }
  return step.times ? fmt::format("repeat {} times:", *step.times) : "repeat:";
}

void list_steps(const std::vector<Step>& steps, const std::string& indent, std::vector<std::string>& lines) {
  for (const Step& step : steps) {
    lines.push_back(indent + line_of_step(step));
    list_steps(step.body, indent + "  ", lines);
  }
}

bool compares_tokens(const picture::Recording& recording, const exports::StoreAccess& access) {
  const Operation asked = access.operation;
  const std::vector<StoreSpec>& stores = recording.scenario.stores;
  return (asked == store::op::write || asked == store::op::write_fenced || asked == store::op::raise_fence) &&
         std::any_of(stores.begin(), stores.end(), [&](const StoreSpec& one) {
           return one.checks_fencing_token && one.name == recording.trace().name_of(access.store);
         });
}

std::string fence_comparison(const picture::Recording& recording, ProcessId client, TrueTime at) {
  const std::vector<exports::StoreAccess>& all = recording.story.accesses;
  const auto last = std::find_if(all.rbegin(), all.rend(), [&](const exports::StoreAccess& one) {
    return one.at <= at && one.client == client && compares_tokens(recording, one);
  });
  if (last == all.rend()) return "";
  for (std::size_t i = last->fact, now = recording.fact_at(at); i <= now; ++i)
    if (recording.fact(i).kind == FactKind::acquire_started && recording.fact(i).process == client) return "";
  std::uint64_t highest = 0;
  for (auto earlier = last + 1; earlier != all.rend(); ++earlier)
    if (earlier->is_write && earlier->accepted && earlier->resource == last->resource)
      highest = std::max(highest, earlier->fencing_token);
  const std::uint64_t token = last->operation == store::op::write ? 0 : last->fencing_token;
  const char* const relation = token < highest ? "<" : token > highest ? ">" : "=";
  return fmt::format("{}: {}, {} so far{}: {} {}", recording.trace().name_of(last->store),
                     token == 0 ? "no token" : fmt::format("token {} {} {}", token, relation, highest),
                     token == 0 ? fmt::format("and {} is the highest", highest) : "the highest",
                     token == highest && !last->accepted ? ", but another client's" : "",
                     last->operation == store::op::raise_fence ? "fence" : "write",
                     last->accepted ? "accepted" : "rejected");
}

}  // namespace

ClientCode code_of(const picture::Recording& recording, ProcessId client, TrueTime at) {
  ClientCode code{.client = client, .fence = fence_comparison(recording, client, at)};
  std::size_t crashed = 0;
  for (const exports::Condition& one : recording.story.conditions)
    if (one.process == client && one.kind == exports::Condition::Trouble::crashed && one.span.begin <= at)
      crashed = std::max(crashed, one.fact);
  for (const Acquisition& one : recording.run.history.acquisitions())  // a cancellation ends a call too
    if (one.client == client && one.cancelled.at <= at) crashed = std::max(crashed, one.cancelled.fact);
  for (const ClientSpec& spec : recording.scenario.clients) {
    if (spec.name != recording.trace().name_of(client)) continue;
    list_steps(spec.does, "", code.steps.lines);
    code.call = open_call_of(recording, client, recording.scenario.algorithm_of(spec), at, crashed);
    const LuaSource* const source = lua_source_of(recording.scenario.algorithm_of(spec));
    std::istringstream text(source != nullptr ? source->text : "");
    for (std::string line; std::getline(text, line);) code.lua.lines.push_back(line);
  }
  int renewing = 0;
  for (const CodePosition& position : recording.trace().positions()) {
    if (position.at > at) break;
    if (position.client != client || position.fact <= crashed) continue;
    if (position.kind == CodePosition::Kind::step) code.steps.current = position.line;
    if (position.kind == CodePosition::Kind::lua) code.lua.current = position.line;
    // A release cancels the renewal, which then never returns.
    renewing = position.kind == CodePosition::Kind::lua_extend ? position.line : 0;
  }
  if (code.lua.current == 0) code.lua.current = renewing;
  return code;
}

std::size_t lines_for(const ClientCode& code) {
  constexpr std::size_t steps_in_a_row = 3, longest_call = 9;
  if (!code.call.lines.empty()) return steps_in_a_row + longest_call;
  return code.lua.lines.empty() ? code.steps.lines.size() : steps_in_a_row + code.lua.lines.size();
}

std::vector<std::string> algorithm_text(const ClientCode& code) {
  const Listing& call = code.call;
  std::vector<std::string> text;
  if (!call.lines.empty()) text.push_back(call.title + ':');
  for (std::size_t i = 0; i < call.lines.size(); ++i)
    text.push_back(call.lines[i] + (call.values[i].empty() ? "" : " \u2192 " + call.values[i]) +
                   (static_cast<int>(i) + 1 == call.current ? " (it waits here)" : ""));
  if (!code.fence.empty()) text.push_back(code.fence);
  return text;
}

}  // namespace lockstep::schedule
