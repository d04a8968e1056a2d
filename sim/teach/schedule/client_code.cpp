#include "sim/teach/schedule/client_code.hpp"

#include <fmt/format.h>

#include <sstream>

#include "algorithms/user/user_locks.hpp"
#include "sim/analysis/index/wording.hpp"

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

}  // namespace

ClientCode code_of(const picture::Recording& recording, ProcessId client, TrueTime at) {
  ClientCode code{client};
  for (const ClientSpec& spec : recording.scenario.clients) {
    if (spec.name != recording.trace().name_of(client)) continue;
    list_steps(spec.does, "", code.steps.lines);
    const LuaSource* const source = lua_source_of(recording.scenario.algorithm_of(spec));
    std::istringstream text(source != nullptr ? source->text : "");
    for (std::string line; std::getline(text, line);) code.lua.lines.push_back(line);
  }
  std::size_t crashed = 0;
  for (const exports::Condition& one : recording.story.conditions)
    if (one.process == client && one.kind == exports::Condition::Trouble::crashed && one.span.begin <= at)
      crashed = std::max(crashed, one.fact);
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

}  // namespace lockstep::schedule
