#include "extras/application/saved_failure.hpp"

#include <boost/algorithm/hex.hpp>
#include <filesystem>

#include "extras/application/masking.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "lab/scenario/format/reader.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/utf8.hpp"

namespace lockstep::application {
namespace {

constexpr const char* version_key = "application_failure";
/// Of a TTL, and of the latest start and all faults together. A run's clock has room for as much again.
constexpr Duration longest{std::int64_t{1} << 62};

class FailureReader {
 public:
  explicit FailureReader(const Test& test) : test_(test), saved_{test.plain_schedule(), {}, ""} {}

  SavedFailure read(const JsonCursor& root) {
    if (root[version_key].value() != 1) {
      root.expected("a saved failure of an application test, version 1", "another file");
      return saved_;
    }
    saved_.schedule.seed = root["seed"].natural(0, UINT64_MAX).value_or(0);
    for (const auto& [name, start] : root["starts"].each_member())
      saved_.schedule.starts[process_named(name)] = duration(start);
    read_locks(root["locks"], false);
    if (root["binary_locks"].is_given()) read_locks(root["binary_locks"], true);
    if (root["lease"].is_given()) saved_.lease = duration(root["lease"], 24h);
    if (root["duration"].is_given()) saved_.duration = duration(root["duration"], 24h);
    Duration left = longest;
    for (const Duration start : saved_.schedule.starts) left = std::min(left, longest - start);
    for (const JsonCursor& at : root["faults"].each_element()) {
      saved_.schedule.faults.push_back(
          {static_cast<Fault::Kind>(at["kind"].word({kind_names.begin(), kind_names.end()}).value_or(0)),
           {process_named(at["process"].text("a name").value_or("")),
            static_cast<Point::Side>(at["when"].word({side_names.begin(), side_names.end()}).value_or(0)),
            at["step"].text("a name").value_or(""), at["nth"].natural(0, UINT64_MAX).value_or(1)},
           duration(at["for"], left)});
      left -= saved_.schedule.faults.back().length;
    }
    return saved_;
  }

 private:
  void read_locks(const JsonCursor& locks, bool is_hex) {
    for (auto [key, at] : locks.each_member()) {
      try {
        if (is_hex) key = boost::algorithm::unhex(key);
      } catch (const boost::algorithm::hex_decode_error&) {
        at.expected("a key in hexadecimal digits", quote(key));
      }
      // Version 0.5.0 wrote U+FFFD for a key's bytes that are not UTF-8.
      for (const char* mark : {"[secret ", "\uFFFD"}) saved_.lacks_keys |= key.find(mark) != std::string::npos;
      saved_.locks[key] = {duration(at["ttl"]), at["released"].boolean().value_or(false)};
    }
  }

  /// These may be longer than a scenario's.
  static Duration duration(const JsonCursor& at, Duration most = longest) {
    const std::optional<Duration> length = parse_duration(at.is_text() ? *at.text() : "", most).value;
    if (length && *length >= 0ns) return *length;
    at.expected(std::string(a_duration) + ", within 146 years for the whole run");
    return 0ns;
  }

  std::size_t process_named(const std::string& name) {
    for (std::size_t i = 0; i < test_.processes.size(); ++i)
      if (test_.processes[i].name == name) return i;
    saved_.misfit = "the test has no process " + quote(name);
    return 0;
  }

  const Test& test_;
  SavedFailure saved_;
};

}  // namespace

std::string saved_failure_text(const Test& test, const SeenLocks& locks, const Schedule& schedule, Json steps,
                               Secrets secrets) {
  Mask mask(std::move(secrets));
  mask_steps(steps, mask);
  Json file = {{version_key, 1},           {"test", test.name},       {"seed", schedule.seed},
               {"starts", Json::object()}, {"faults", Json::array()}, {"locks", Json::object()}};
  for (std::size_t i = 0; i < test.processes.size(); ++i)
    file["starts"][test.processes[i].name] = format_duration(schedule.starts[i]);
  for (const auto& [kind, point, length] : schedule.faults)
    file["faults"].push_back({{"kind", name_of(kind)},
                              {"process", test.processes[point.process].name},
                              {"when", side_names.at(static_cast<std::size_t>(point.side))},
                              {"step", point.step},
                              {"nth", point.nth},
                              {"for", format_duration(length)}});
  for (const auto& [true_key, lock] : locks) {
    const std::string key = mask(true_key);
    const Json fields = {{"ttl", format_duration(lock.ttl)}, {"released", lock.is_released}};
    if (utf8::is_valid(key))
      file["locks"][key] = fields;
    else
      file["binary_locks"][boost::algorithm::hex_lower(key)] = fields;
  }
  if (test.lease > 0ns) file["lease"] = format_duration(test.lease);
  if (test.has_delayed_work()) file["duration"] = format_duration(test.duration);
  if (!steps.is_null()) file["run"] = std::move(steps);
  return file.dump(2, ' ', false, Json::error_handler_t::replace) + '\n';
}

SavedFailure read_saved_failure(const std::string& path, const Test& test) {
  const ReadValues file = read_values_of_file(path);
  Problems problems;
  for (const Problem& problem : file.problems) problems.add(problem);
  SavedFailure saved;
  if (file.json) saved = FailureReader(test).read(JsonCursor(*file.json, "", problems));
  if (!problems.empty()) throw RunError(format_problems(path, problems.take()));
  return saved;
}

bool is_saved_failure(const std::string& path) {
  if (std::error_code error; !std::filesystem::is_regular_file(path, error)) return false;
  const ReadValues file = read_values_of_file(path);
  return file.json && file.json->contains(version_key);
}

}  // namespace lockstep::application
