#include "lab/real_run/run_file.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <filesystem>
#include <map>
#include <stdexcept>

#include "algorithms/registry.hpp"
#include "algorithms/user/user_locks.hpp"
#include "lab/input/file_reading.hpp"
#include "lab/input/plain_text.hpp"
#include "lab/real_run/fact_rules.hpp"
#include "lab/real_run/real_properties.hpp"
#include "lab/real_run/stored_run.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/format/write.hpp"
#include "sim/kernel/random.hpp"
#include "sim/services/list/words.hpp"
#include "sim/trace/store_operations.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep::real {
namespace {

constexpr std::int64_t file_version = 1;
constexpr std::size_t file_bytes_max = std::size_t{64} << 20;
/// By ViolationCase.
constexpr std::array<std::string_view, 8> case_names = {"usual",      "lease_expired", "without_lock", "sequential",
                                                        "unfinished", "skipped",       "no_permit",    "without_loss"};

/// What is wrong in the line that is being read.
struct BadLine : std::runtime_error {
  using std::runtime_error::runtime_error;
};

/// Of what only the header tells. The order of keys does not count.
std::string header_digest(const Json& header) {
  nlohmann::json parts;
  for (const char* key : {"processes", "resources", "violations", "fault_begins_ns"})
    parts[key] = nlohmann::json(header.at(key));
  return to_hex(random::hash(parts.dump()));
}

/// Later values of a line depend on earlier ones, so the first problem ends the reading.
[[noreturn]] void refuse_line(const JsonCursor& at) {
  const Problem& problem = at.problems().kept().front();
  throw BadLine(quote(problem.pointer.substr(1)) + ": " + message_of(problem));
}

[[noreturn]] void refuse_value(const JsonCursor& at, std::string expected) {
  at.expected(std::move(expected));
  refuse_line(at);
}

template <class Value>
Value required(const JsonCursor& at, std::optional<Value> value) {
  if (!value) refuse_line(at);
  return std::move(*value);
}

std::int64_t number_at(const JsonCursor& at, std::int64_t least, std::int64_t most) {
  return required(at, at.integer(least, most));
}
std::string text_at(const JsonCursor& at) { return required(at, at.text()); }
std::vector<JsonCursor> array_at(const JsonCursor& at) { return required(at, at.elements()); }

template <class Value>
using Names = std::map<std::string, Value, std::less<>>;

template <class Value>
Value named_at(const Names<Value>& names, const JsonCursor& at) {
  const auto found = at.is_text() ? names.find(text_at(at)) : names.end();
  if (found != names.end()) return found->second;
  constexpr std::size_t listed_max = 6;
  std::string all;
  for (const auto& entry : names) all += (all.empty() ? "one of " : ", ") + quote(entry.first);
  refuse_value(at, names.size() <= listed_max ? all : "a name that a real run can have there");
}

template <class Value>
Names<Value> by_name(std::initializer_list<Value> values) {
  Names<Value> names;
  for (const Value value : values) names.emplace(name_of(value), value);
  return names;
}

Json object_in(std::string_view line) {
  Problems problems;
  std::optional<Json> json = parse_json(line, problems);
  if (json && json->is_object() && problems.empty()) return std::move(*json);
  if (problems.empty() || problems.kept().front().kind == Problem::Kind::empty_file)
    throw BadLine("expected one JSON object on each line, and no comment");
  const Problem& problem = problems.kept().front();
  if (problem.kind == Problem::Kind::truncated_file)
    throw BadLine("expected one whole JSON object on each line: is the file truncated or reformatted?");
  constexpr std::string_view first_line = "line 1, ";
  const std::string place = problem.pointer.substr(problem.pointer.starts_with(first_line) ? first_line.size() : 0);
  throw BadLine((place.empty() ? "" : place + ": ") + message_of(problem));
}

/// The pointer to the first value that would make another run; nothing if there is none.
std::optional<std::string> first_difference(const Json& stored, const Scenario& scenario) {
  constexpr std::array<std::string_view, 7> prose = {"/title",  "/question", "/lesson", "/exercise",
                                                     "/answer", "/source",   "/expect"};
  for (const Json& change : Json::diff(stored, to_json(scenario))) {
    const auto& path = change.at("path").get_ref<const std::string&>();
    if (std::find(prose.begin(), prose.end(), path.substr(0, path.find('/', 1))) == prose.end()) return path;
  }
  return std::nullopt;
}

void check_scenario(const Json& stored, const Scenario& scenario) {
  std::optional<std::string> difference = first_difference(stored, scenario);
  if (!difference) return;
  // Another release may have written the same scenario in other words.
  if (const ReadResult read = read_scenario_json(stored, scenario.file, directory_of(scenario.file)); read.scenario)
    difference = first_difference(to_json(*read.scenario), scenario);
  if (difference)
    throw BadLine(
        fmt::format("this is a run of another scenario than {}: they differ at {}. Use the scenario.json "
                    "that was written with it, and --lock-command only if its lock is \"command\"",
                    scenario.file, quote(*difference)));
}

/// It is shown and never run, so a lock that needs --lock-command or a file of its own may be missing.
Scenario scenario_in(Json stored, const std::string& path) {
  ReadResult read = read_scenario_json(stored, path, directory_of(path));
  if (read.scenario) return std::move(*read.scenario);
  for (const Algorithm& lock : algorithms()) {
    stored["algorithm"] = {{"name", lock.name}};
    if (std::optional<Scenario> other = read_scenario_json(stored, path, directory_of(path)).scenario) {
      other->algorithm.name = command_algorithm;
      return std::move(*other);
    }
  }
  throw BadLine(format_problems("its scenario", read.problems));
}

class RunFileReader {
 public:
  /// `is_given`: else the scenario has only its file, and becomes the header's.
  RunFileReader(Scenario& scenario, bool is_given) : scenario_(scenario), is_given_(is_given) {
    for (const FactKind kind : all_fact_kinds())
      if (!general_name_of(kind).empty()) kinds_.emplace(name_of(kind), kind);
  }

  /// Errors: BadLine, which is about line().
  Run read(std::string_view text) {
    std::size_t header_line = 0;
    while (!text.empty()) {
      const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
      text.remove_prefix(line.size());
      text.remove_prefix(text.starts_with("\r\n") ? 2 : std::min<std::size_t>(text.size(), 1));
      ++line_;
      if (line.find_first_not_of(" \t") == std::string_view::npos) continue;
      if (header_line == 0) {
        header_line = line_;
        header_ = object_in(line);
        read_header(JsonCursor(header_, "", problems_));
      } else {
        const Json fact = object_in(line);
        read_fact(JsonCursor(fact, "", problems_));
      }
    }
    if (header_line == 0) throw BadLine("the file is empty");
    const std::span<const Fact> facts = run_.trace.facts();
    if (facts.empty() || facts.back().kind != FactKind::ended)
      throw BadLine("the file ends before the event \"ended\": is it truncated?");
    line_ = header_line;
    finish();
    return std::move(run_);
  }

  std::size_t line() const { return std::max<std::size_t>(line_, 1); }

 private:
  void read_header(const JsonCursor& header) {
    if (!header["processes"].is_given())
      throw BadLine("expected the header of a real run, from lockstep confirm --out");
    if (header["real"].value() != true)
      throw BadLine("this is the trace of a simulation; expected a real run, from lockstep confirm --out");
    if (number_at(header["version"], 1, INT32_MAX) != file_version)
      throw BadLine("a later release of Lockstep wrote this file; read it with that");
    if (!header["scenario"].is_object()) refuse_value(header["scenario"], "an object");
    if (is_given_)
      check_scenario(header["scenario"].value(), scenario_);
    else
      scenario_ = scenario_in(header["scenario"].value(), scenario_.file);
    const Names<Role> role_names = by_name({Role::client, Role::node, Role::store, Role::monitor});
    for (const JsonCursor& process : array_at(header["processes"])) {
      const std::string name = text_at(process["name"]);
      processes_[name] = run_.trace.declare_process(name, named_at(role_names, process["role"]));
    }
    resources_[std::string(run_.trace.name_of(Resource()))] = Resource();
    for (const JsonCursor& resource : array_at(header["resources"])) {
      const std::string name = text_at(resource["name"]);
      resources_[name] = run_.trace.declare_resource(name);
    }
    for (const JsonCursor& at : array_at(header["fault_begins_ns"]))
      run_.fault_begins.push_back(at.is_given() ? TrueTime(Duration(number_at(at, 0, limits::duration.count())))
                                                : TrueTime::max());
  }

  /// An id, and the name that stands beside it.
  template <class Id>
  Id id_at(const JsonCursor& object, const char* name_key, const char* id_key, std::size_t count) const {
    const Id id(static_cast<std::uint32_t>(number_at(object[id_key], 0, static_cast<std::int64_t>(count))));
    const JsonCursor name = object[name_key];
    if (name.value() != (id ? Json(run_.trace.name_of(id)) : Json()))
      refuse_value(name, fmt::format("{} for the id {}", id ? quote(run_.trace.name_of(id)) : "null", id.value));
    return id;
  }

  static std::uint64_t token_in(const JsonCursor& object) {
    const std::string digits = text_at(object["token"]);
    std::uint64_t token = 0;
    std::from_chars(digits.data(), digits.data() + digits.size(), token, 16);
    if (to_hex(token) != digits) refuse_value(object["token"], "16 hexadecimal digits in lower case");
    return token;
  }

  void read_fact(const JsonCursor& object) {
    const std::size_t processes = run_.trace.processes().size();
    const Fact fact{
        .at = TrueTime(Duration(number_at(object["at_ns"], 0, limits::duration.count()))),
        .kind = named_at(kinds_, object["kind"]),
        .operation = named_at(operations_, object["operation"]),
        .outcome = named_at(outcomes_, object["outcome"]),
        .clock = named_at(clocks_, object["clock"]),
        .process = id_at<ProcessId>(object, "process", "process_id", processes),
        .peer = id_at<ProcessId>(object, "peer", "peer_id", processes),
        .resource = id_at<Resource>(object, "resource", "resource_id", run_.trace.resource_count()),
        .message = MessageId(static_cast<std::uint64_t>(number_at(object["message"], 0, limits::facts))),
        .acquisition = AcquisitionId(static_cast<std::uint32_t>(number_at(object["acquisition"], 0, limits::facts))),
        .token = token_in(object),
        .value = number_at(object["value"], INT64_MIN, INT64_MAX),
        .extra = number_at(object["extra"], INT64_MIN, INT64_MAX)};
    if (const std::string_view objection = rules_.objection_to(fact); !objection.empty())
      throw BadLine(fmt::format("the event \"{}\" {}", name_of(fact.kind), objection));
    run_.trace.append(fact);
  }

  Violation violation_in(const JsonCursor& object) const {
    Names<Check> checks;
    for (const std::size_t number : check_numbers())
      checks.emplace(name_of(static_cast<Check>(number)), static_cast<Check>(number));
    Names<ViolationCase> cases;
    for (const std::string_view name : case_names) cases.emplace(name, static_cast<ViolationCase>(cases.size()));
    const std::int64_t end = run_.trace.end().ns(), at = number_at(object["at_ns"], 0, end);
    Violation violation{
        .check = named_at(checks, object["check"]),
        .at = TrueTime(Duration(at)),
        .lasted = Duration(number_at(object["lasted_ns"], 0, end - at)),
        .resource = named_at(resources_, object["resource"]),
        .text = text_at(object["text"]),
        .fact = static_cast<std::size_t>(number_at(object["fact"], 0, std::ssize(run_.trace.facts()) - 1)),
        .which = named_at(cases, object["case"])};
    for (const JsonCursor& client : array_at(object["clients"]))
      violation.clients.push_back(named_at(processes_, client));
    return violation;
  }

  /// Holds the header against the facts.
  void finish() {
    const JsonCursor header(header_, "", problems_);
    const Trace& trace = run_.trace;
    if (const std::int64_t count = number_at(header["facts"], 0, INT64_MAX); count != std::ssize(trace.facts()))
      throw BadLine(fmt::format("the header counts {} events, but the file has {}", count, trace.facts().size()));
    if (text_at(header["digest"]) != to_hex(trace.digest()))
      throw BadLine("the events do not match \"digest\": they were edited, or a tool has rounded their numbers");
    for (const JsonCursor& violation : array_at(header["violations"]))
      run_.violations.push_back(violation_in(violation));
    if (text_at(header["header_digest"]) != header_digest(header_))
      throw BadLine("the header does not match \"header_digest\": its violations or names were edited");
    run_.history = History(trace);
    run_.seed = scenario_.seed;
    run_.bounds = scenario_.bounds;
    run_.trace.set_properties(real_run_properties);
  }

  Scenario& scenario_;
  bool is_given_;
  Json header_;
  Problems problems_;
  Run run_;
  FactRules rules_{run_.trace};
  std::size_t line_ = 0;
  Names<FactKind> kinds_;
  Names<ProcessId> processes_;
  Names<Resource> resources_;
  const Names<Operation> operations_ =
      by_name({no_operation, wire::op::lock_request, wire::op::lock_reply, wire::op::other_data, store::op::read,
               store::op::write, store::op::write_fenced, store::op::write_if, store::op::add, store::op::decrement,
               store::op::raise_fence});
  const Names<Outcome> outcomes_ = by_name({Outcome::none, Outcome::yes, Outcome::no, Outcome::unknown});
  const Names<ClockKind> clocks_ = {{"monotonic", ClockKind::monotonic}, {"wall", ClockKind::wall}};
};

/// Empty: `bytes` has the file.
std::string load(const std::string& path, std::string& bytes) {
  std::error_code error;
  if (std::filesystem::is_directory(path, error)) return "is a folder; expected the file real.jsonl in it";
  FileBytes read = read_input(path, file_bytes_max + 1);
  if (read.error) return std::filesystem::exists(path, error) ? "cannot be read" : "there is no such file";
  bytes = std::move(read.bytes);
  if (bytes.size() > file_bytes_max) return fmt::format("is larger than {} MiB, the limit", file_bytes_max >> 20);
  if (const std::string_view format = measuring::binary_format_of(bytes); !format.empty())
    return fmt::format("is {}", format.substr(0, format.find(';')));
  bytes = measuring::utf16_as_utf8(bytes);
  return "";
}

ReadRun read_lines(const std::string& path, Scenario& scenario, bool is_given) {
  std::string bytes;
  if (const std::string problem = load(path, bytes); !problem.empty()) return {std::nullopt, path + ": " + problem};
  RunFileReader reader(scenario, is_given);
  try {
    return {reader.read(bytes), ""};
  } catch (const BadLine& bad) {
    return {std::nullopt, fmt::format("{}, line {}: {}", path, reader.line(), bad.what())};
  }
}

}  // namespace

std::string run_file_text(const ExportInput& input, const Scenario& scenario, const Run& run) {
  const std::string lines = export_jsonl(input);
  const std::size_t header_end = lines.find('\n');
  Json header = {{"real", true}, {"version", file_version}};
  header.update(Json::parse(lines.substr(0, header_end)));
  for (std::size_t i = 0; i < input.violations.size(); ++i)
    header["violations"][i]["case"] = case_names.at(static_cast<std::size_t>(input.violations[i].which));
  Json& begins = header["fault_begins_ns"] = Json::array();
  for (const TrueTime at : run.fault_begins) begins.push_back(at == TrueTime::max() ? Json() : Json(at.ns()));
  header["header_digest"] = header_digest(header);
  header["scenario"] = to_json(scenario);
  header["scenario"].erase("answer");  // not for students
  return compact_text(header) + lines.substr(header_end);
}

ReadRun read_run_file(const std::string& path, const Scenario& scenario) {
  Scenario given = scenario;
  return read_lines(path, given, true);
}

StoredRun read_run_file(const std::string& path) {
  Scenario scenario;
  scenario.file = path;
  ReadRun read = read_lines(path, scenario, false);
  return {std::move(read), std::move(scenario)};
}

}  // namespace lockstep::real
