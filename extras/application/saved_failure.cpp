#include "extras/application/saved_failure.hpp"

#include <fmt/ranges.h>

#include <boost/algorithm/hex.hpp>
#include <filesystem>

#include "extras/application/masking.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/reader.hpp"
#include "sim/kernel/lock_error.hpp"

namespace lockstep::application {
namespace {

constexpr const char* version_key = "application_failure";
/// Of a TTL, and of the latest start and all faults together. A run's clock has room for as much again.
constexpr Duration longest{std::int64_t{1} << 62};

/// Whether JSON can hold these bytes.
bool is_text(const std::string& bytes) { return Json::parse(compact_text(bytes)) == bytes; }

class FailureReader {
 public:
  FailureReader(const Json& root, const Test& test, std::vector<Problem>& problems)
      : root_(root), test_(test), problems_(problems), saved_{test.plain_schedule(), {}, ""} {}

  SavedFailure read() {
    if (!root_.contains(version_key) || root_[version_key] != 1) {
      problems_.push_back({"", "a saved failure of an application test, version 1", "another file"});
      return saved_;
    }
    saved_.schedule.seed = get("/seed", 0U, "a whole number");
    const Json starts = get("/starts", Json::object(), "an object");
    for (const auto& start : starts.items())
      saved_.schedule.starts[process_named(start.key())] = duration(pointer_to("/starts", start.key()));
    read_locks("/locks", false);
    if (root_.contains("binary_locks")) read_locks("/binary_locks", true);
    if (root_.contains("lease")) saved_.lease = duration("/lease", 24h);
    if (root_.contains("duration")) saved_.duration = duration("/duration", 24h);
    Duration left = longest;
    for (const Duration start : saved_.schedule.starts) left = std::min(left, longest - start);
    for (std::size_t i = 0, count = get("/faults", Json::array(), "a list").size(); i < count; ++i) {
      const std::string at = pointer_to("/faults", i);
      saved_.schedule.faults.push_back({static_cast<Fault::Kind>(one_of(at + "/kind", kind_names)),
                                        {process_named(get(at + "/process", "", "a name")),
                                         static_cast<Point::Side>(one_of(at + "/when", side_names)),
                                         get(at + "/step", "", "a name"), get(at + "/nth", 1U, "a whole number")},
                                        duration(at + "/for", left)});
      left -= saved_.schedule.faults.back().length;
    }
    return saved_;
  }

 private:
  void read_locks(const std::string& place, bool is_hex) {
    const Json locks = get(place, Json::object(), "an object");
    for (const auto& lock : locks.items()) {
      const std::string at = pointer_to(place, lock.key());
      std::string key = lock.key();
      try {
        if (is_hex) key = boost::algorithm::unhex(key);
      } catch (const boost::algorithm::hex_decode_error&) {
        problems_.push_back({at, "a key in hexadecimal digits", quote(key)});
      }
      // Version 0.5.0 wrote U+FFFD for a key's bytes that are not UTF-8.
      for (const char* mark : {"[secret ", "\uFFFD"}) saved_.lacks_keys |= key.find(mark) != std::string::npos;
      saved_.locks[key] = {duration(at + "/ttl"), get(at + "/released", false, "true or false")};
    }
  }

  Json value_at(const std::string& at) const {
    return root_.contains(Json::json_pointer(at)) ? root_.at(Json::json_pointer(at)) : Json();
  }

  void complain(const std::string& at, const std::string& expected) {
    problems_.push_back({at, expected, value_at(at).is_null() ? "nothing" : compact_text(value_at(at)).substr(0, 60)});
  }

  /// The value, if it is of the type of `like`.
  Json get(const std::string& at, const Json& like, const std::string& expected) {
    if (value_at(at).type() == like.type()) return value_at(at);
    complain(at, expected);
    return like;
  }

  Duration duration(const std::string& at, Duration most = longest) {
    const Json value = value_at(at);
    const std::optional<Duration> length =
        parse_duration(value.is_string() ? value.get<std::string>() : "", most).value;
    if (length && *length >= 0ns) return *length;
    complain(at, std::string(a_duration) + ", within 146 years for the whole run");
    return 0ns;
  }

  std::size_t one_of(const std::string& at, std::span<const std::string_view> names) {
    for (std::size_t i = 0; i < names.size(); ++i)
      if (value_at(at) == std::string(names[i])) return i;
    complain(at, fmt::format("one of {}", fmt::join(names, ", ")));
    return 0;
  }

  std::size_t process_named(const std::string& name) {
    for (std::size_t i = 0; i < test_.processes.size(); ++i)
      if (test_.processes[i].name == name) return i;
    saved_.misfit = "the test has no process " + quote(name);
    return 0;
  }

  const Json& root_;
  const Test& test_;
  std::vector<Problem>& problems_;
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
    if (is_text(key))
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
  ReadValues file = read_values_of_file(path);
  SavedFailure saved;
  if (file.json) saved = FailureReader(*file.json, test, file.problems).read();
  if (!file.problems.empty()) throw RunError(format_problems(path, file.problems));
  return saved;
}

bool is_saved_failure(const std::string& path) {
  if (std::error_code error; !std::filesystem::is_regular_file(path, error)) return false;
  const ReadValues file = read_values_of_file(path);
  return file.json && file.json->contains(version_key);
}

}  // namespace lockstep::application
