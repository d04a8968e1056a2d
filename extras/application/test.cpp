#include "extras/application/test.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>
#include <cmath>
#include <functional>
#include <sstream>

#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "sim/kernel/ascii.hpp"
#include "sim/kernel/lock_error.hpp"

namespace lockstep::application {
namespace {

constexpr std::size_t processes_max = 16;
constexpr Duration duration_max = 24h * 30;

class TestReader {
 public:
  Test read(const Json& action) {
    test_.name = action.at("test");
    test_.file = action.at("file");
    test_.replay_command = action.at("replay");
    test_.confirm_command = action.at("confirm");
    test_.has_check = action.at("check");
    test_.can_inspect = test_.has_check && action.value("inspects", false);
    test_.has_camel_case = action.value("camel_case", false);
    const Json& options = action.at("options");
    read_menu(given(options, "faults").is_null() ? Json("crash,pause") : options["faults"]);
    for (const auto& [name, value] : options.items())
      if (!value.is_null() && name != "faults") read_option(name, value);
    for (const Json& recorder : action.at("recorders")) read_recorder(recorder);
    read_groups(action.at("groups"));
    std::vector<std::string> lines;
    for (const Problem& problem : problems_.take())
      lines.push_back((problem.pointer.empty() ? "" : problem.pointer + ": ") + message_of(problem));
    if (!lines.empty()) throw RunError(fmt::format("{}", fmt::join(lines, "\n")));
    return std::move(test_);
  }

 private:
  static Json given(const Json& object, const char* name) { return object.value(name, Json()); }

  /// `place` is in the terms of the user's test, who never sees this JSON.
  JsonCursor at(std::string_view place, const Json& value) { return {value, std::string(place), problems_}; }

  Duration duration(std::string_view place, const Json& value, Duration least = 0ns) {
    std::optional<Duration> length;
    if (value.is_string()) length = parse_duration(trimmed(value.get<std::string>())).value;
    if (value.is_number() && std::abs(value.get<double>()) < 1e9)
      length = std::llround(value.get<double>() * 1e6) * 1us;
    if (length && *length >= least && *length <= duration_max) return *length / 1us * 1us;
    at(place, value).expected(fmt::format("a duration such as \"5s\", from {} to 30 days", format_duration(least)));
    return least;
  }

  std::size_t number(std::string_view place, const Json& value, std::size_t least, std::size_t most) {
    return static_cast<std::size_t>(at(place, value).natural(least, most).value_or(least));
  }

  bool flag(std::string_view place, const Json& value) {
    return !value.is_null() && at(place, value).boolean().value_or(false);
  }

  void read_option(const std::string& name, const Json& value) {
    if (name == "max_faults") {
      test_.max_faults = number(test_.option_name(name), value, 0, 3);
    } else if (name == "max_runs") {
      test_.max_runs = number(test_.option_name(name), value, 1, UINT32_MAX);
    } else if (name == "seed") {
      test_.seed = number(name, value, 0, UINT32_MAX);
    } else if (name == "duration") {
      test_.duration = duration(name, value, 1ms);
      test_.has_own_duration = true;
    } else if (name == "timeout") {
      test_.timeout = duration(name, value, 1ms);
      test_.has_own_timeout = true;
    } else if (name == "budget") {
      test_.budget = duration(name, value, 1ms);
    } else if (name == "ignore_locks") {
      for (const Json& pattern : value)
        test_.ignored_locks.push_back(at(test_.option_name(name), pattern).text("patterns of keys").value_or(""));
    } else if (name == "caveats") {
      for (const Json& caveat : value) read_caveat(caveat);
    } else {
      problems_.add({.found = fmt::format("explore has no option {}", quote(name))});
    }
  }

  void read_caveat(const Json& name) {
    for (std::size_t i = 0; i < caveat_names.size(); ++i)
      if (name == caveat_names[i]) {
        test_.declared_caveats.insert(static_cast<Caveat>(i));
        return;
      }
    at("caveats", name).expected(fmt::format("any of {}", fmt::join(caveat_names, ", ")));
  }

  void read_menu(const Json& menu) {
    using enum Fault::Kind;
    const std::string choice = "crash, pause, disconnect or data_loss, as in \"crash,pause<=5s\"";
    if (!menu.is_string()) return at("faults", menu).expected(choice);
    std::istringstream items(menu.get<std::string>());
    for (std::string item; std::getline(items, item, ',');) {
      const std::size_t sign = item.find("<=");
      const std::string name(trimmed(std::string_view(item).substr(0, sign)));
      constexpr std::array kinds = {crash, pause, disconnect, data_loss};
      const auto kind = std::find_if(kinds.begin(), kinds.end(), [&](auto one) { return name_of(one) == name; });
      if (kind == kinds.end() || (sign != std::string::npos && *kind != crash && *kind != pause))
        at("faults", item).expected(choice);
      else if (sign == std::string::npos)
        test_.menu[*kind].reset();
      else
        test_.menu[*kind] = duration("faults", item.substr(sign + 2), 1ms);
    }
  }

  void read_recorder(const Json& recorder) {
    const std::string name = recorder.at("name"), place = name + ": takes";
    RecorderSpec spec{.fails = flag(name + ": fails", given(recorder, "fails")),
                      .is_optional = flag(name + ": optional", given(recorder, "optional"))};
    if (const Json takes = given(recorder, "takes"); takes.is_array() && takes.size() == 2) {
      spec.takes = duration(place, takes[0]);
      spec.takes_at_most = duration(place, takes[1], spec.takes);
    } else if (!takes.is_null()) {
      spec.takes = spec.takes_at_most = duration(place, takes);
    }
    spec.fails |= recorder.value("connects", false) && test_.menu.contains(Fault::Kind::disconnect);
    if (spec.fails) test_.menu[Fault::Kind::failed_effect].reset();
    if (spec.takes_at_most > spec.takes) test_.menu[Fault::Kind::slow_effect].reset();
    if (!test_.recorders.emplace(name, spec).second) problems_.add({.found = "two recorders are named " + quote(name)});
  }

  void read_groups(const Json& groups) {
    std::map<std::string, std::size_t> totals, numbers;
    for (std::size_t i = 0; i < groups.size(); ++i) {
      const Json count = given(groups[i], "count"), start = given(groups[i], "start"),
                 restart = given(groups[i], "restart");
      ProcessSpec spec{.name = groups[i].at("name"), .group = i, .restarts = !restart.is_null() && restart != false};
      spec.is_daemon = flag(spec.name + ": daemon", given(groups[i], "daemon"));
      if (!start.is_null()) spec.start = duration(spec.name + ": start", start);
      if (spec.restarts && restart != true) spec.downtime = duration(spec.name + ": restart", restart);
      const std::size_t copies = count.is_null() ? 1 : number(spec.name + ": count", count, 1, processes_max);
      test_.processes.insert(test_.processes.end(), copies, spec);
      totals[spec.name] += copies;
    }
    for (ProcessSpec& spec : test_.processes)
      if (totals[spec.name] > 1) spec.name += fmt::format("-{}", ++numbers[spec.name]);
    std::map<std::string, std::size_t> uses;
    for (const ProcessSpec& spec : test_.processes)
      if (++uses[spec.name] == 2) problems_.add({.found = "two processes are named " + quote(spec.name)});
    if (test_.processes.empty() || test_.processes.size() > processes_max)
      problems_.add({"sim.processes", fmt::format("1 to {} processes in all", processes_max),
                     std::to_string(test_.processes.size())});
  }

  Test test_;
  Problems problems_;
};

}  // namespace

std::string Test::option_name(std::string option) const {
  for (std::size_t at; has_camel_case && (at = option.find('_')) != std::string::npos;)
    option.replace(at, 2, 1, static_cast<char>(option[at + 1] - 'a' + 'A'));
  return option;
}

bool Test::has_daemon() const {
  return std::any_of(processes.begin(), processes.end(), std::mem_fn(&ProcessSpec::is_daemon));
}

Schedule Test::plain_schedule() const {
  Schedule schedule{.seed = seed};
  for (const ProcessSpec& process : processes) schedule.starts.push_back(process.start.value_or(0ns));
  return schedule;
}

Test read_test(const Json& action) { return TestReader().read(action); }

}  // namespace lockstep::application
