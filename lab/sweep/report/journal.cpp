#include "lab/sweep/report/journal.hpp"

#include <fmt/format.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

#include "lab/input/file_reading.hpp"
#include "lab/sweep/report/stored_values.hpp"
#include "sim/kernel/random.hpp"
#include "lab/platform/files.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/spelling.hpp"
#include "lab/sweep/report/journal_upgrade.hpp"

namespace lockstep {
namespace {

constexpr std::string_view before_sum = "{\"sum\":\"";
constexpr std::string_view before_entry = "\",\"entry\":";
constexpr std::size_t sum_digits = 16;
constexpr std::string_view format_name = "lockstep-sweep-2";

std::string line_of(const Json& entry) {
  const std::string body = compact_text(entry);
  return fmt::format("{}{}{}{}}}\n", before_sum, to_hex(random::hash(body)), before_entry, body);
}

/// The entry of a line without its end; nothing when the checksum is not that of the bytes.
std::optional<Json> entry_of(std::string_view line) {
  const std::size_t body_at = before_sum.size() + sum_digits + before_entry.size();
  if (line.size() <= body_at + 1 || line.back() != '}') return std::nullopt;
  if (line.substr(0, before_sum.size()) != before_sum) return std::nullopt;
  if (line.substr(before_sum.size() + sum_digits, before_entry.size()) != before_entry) return std::nullopt;
  const std::string_view body = line.substr(body_at, line.size() - body_at - 1);
  if (line.substr(before_sum.size(), sum_digits) != to_hex(random::hash(body))) return std::nullopt;
  Json entry = Json::parse(body, nullptr, false);
  if (entry.is_discarded() || !entry.is_object()) return std::nullopt;
  return entry;
}

/// Whether a line without its end may be a head that was cut off.
bool is_begin_of_head(std::string_view line) {
  const auto take = [&line](std::string_view expected) {
    const std::size_t size = std::min(line.size(), expected.size());
    const bool fits = line.substr(0, size) == expected.substr(0, size);
    line.remove_prefix(size);
    return fits;
  };
  if (!take(before_sum)) return false;
  const std::size_t digits = std::min(line.size(), sum_digits);
  if (line.substr(0, digits).find_first_not_of("0123456789abcdef") != std::string_view::npos) return false;
  line.remove_prefix(digits);
  return take(before_entry) && take("{\"journal\":{");
}

Json json_of(const JournalHead& head) {
  return {{"format", format_name},       {"version", head.version}, {"scenario", head.scenario},
          {"behaviour", head.behaviour}, {"seed", head.seed},       {"until", head.until},
          {"checks", stored_check_names(head.unrecorded)}};
}

std::optional<JournalHead> head_from(const Json& json) {
  Problems problems;
  const JsonCursor at(json, problems);
  JournalHead head{.version = at["version"].text().value_or(""),
                   .scenario = at["scenario"].text().value_or(""),
                   .behaviour = at["behaviour"].text().value_or(""),
                   .seed = at["seed"].natural(0, UINT64_MAX).value_or(0),
                   .until = at["until"].text().value_or("")};
  if (at["format"].text() != format_name || !problems.empty()) return std::nullopt;
  return head;
}

Json head_entry(const JournalHead& head) { return {{"journal", json_of(head)}}; }
Json plan_entry(const Json& plan, const std::vector<std::string>& point_keys) { return {{"plan", plan}, {"points", point_keys}}; }
Json batch_entry(const std::string& point_key, const Batch& batch) {
  Json entry = {{"point", point_key}};
  entry.update(json_of(batch));
  return entry;
}

std::string why() { return std::strerror(errno); }

}  // namespace

JournalHead head_of(const SweepPlan& plan, std::string version) {
  const Json seed = plan.scenario.contains("seed") ? as_number(plan.scenario["seed"]) : Json();
  return {.version = std::move(version),
          .scenario = stem_of(plan.file),
          .behaviour = behaviour_key(plan.scenario, plan.base_directory, false),
          .seed = seed.is_number_unsigned() ? seed.get<std::uint64_t>() : 1,
          .until = plan.until ? format_duration(*plan.until) : ""};
}

std::string foreign_because(const JournalHead& found, const JournalHead& wanted) {
  std::string reasons;
  const auto differs = [&reasons](const std::string& reason) { reasons += (reasons.empty() ? "" : "; ") + reason; };
  if (found.version != wanted.version)
    differs(fmt::format("it was written by version {}, and this is {}", found.version, wanted.version));
  if (found.behaviour != wanted.behaviour) {
    if (found.scenario != wanted.scenario) {
      differs(fmt::format("it belongs to the scenario {}, not to {}", quote(found.scenario), quote(wanted.scenario)));
    } else {
      differs(fmt::format("the scenario {} has changed since, or other changes were made by --with",
                          quote(found.scenario)));
    }
  }
  if (found.seed != wanted.seed) differs(fmt::format("its seed is {}, not {}", found.seed, wanted.seed));
  if (found.until != wanted.until)
    differs(fmt::format("its runs stop {}, not {}", found.until.empty() ? "at their end" : "after " + found.until,
                        wanted.until.empty() ? "at their end" : "after " + wanted.until));
  return reasons;
}

Json json_of(const Batch& batch) {
  return {{"first", batch.runs.first},
          {"count", batch.runs.count},
          {"first_digest", to_hex(batch.first_digest)},
          {"tally", json_of(batch.tally)}};
}

std::optional<Batch> batch_from(const Json& json) {
  Problems problems;
  const JsonCursor at(json, problems);
  Batch batch;
  read_stored(at["first"], batch.runs.first);
  read_stored(at["count"], batch.runs.count);
  const std::string hex = at["first_digest"].text().value_or("");
  if (!problems.empty() || hex.size() != 16 || hex.find_first_not_of("0123456789abcdef") != std::string::npos)
    return std::nullopt;
  batch.first_digest = std::stoull(hex, nullptr, 16);
  std::optional<Tally> read = tally_from(at["tally"].value());
  if (!read || read->runs != batch.runs.count || batch.runs.count == 0 || batch.runs.end() < batch.runs.first)
    return std::nullopt;
  batch.tally = std::move(*read);
  return batch;
}

ReadJournal read_journal(const std::string& path) {
  JournalContent content;
  struct stat status {};
  if (stat(path.c_str(), &status) != 0) {
    if (errno == ENOENT) return {content, ""};
    return {std::nullopt, "cannot read the journal " + quote_path(path) + ": " + why()};
  }
  if (!S_ISREG(status.st_mode)) return {std::nullopt, "the journal " + quote_path(path) + " is not a regular file"};
  const FileBytes file = read_input(path);
  if (status.st_size == 0) return {content, ""};
  if (file.error) return {std::nullopt, "cannot read the journal " + quote_path(path)};
  const std::string& text = file.bytes;

  const auto fail = [&path](std::size_t line, std::string_view what) {
    return ReadJournal{std::nullopt, fmt::format("{}, line {}: {}; the journal cannot be used", quote_path(path), line, what)};
  };
  Json stored_head;
  CheckNumbers check_numbers;
  std::size_t at = 0;
  while (at < text.size()) {
    const std::size_t end = text.find('\n', at);
    const bool is_last = end == std::string::npos || end + 1 == text.size();
    const std::string_view line = std::string_view(text).substr(at, end == std::string::npos ? end : end - at);
    std::optional<Json> entry = end == std::string::npos ? std::nullopt : entry_of(line);
    const std::size_t number = content.lines + 1;
    if (!entry) {
      // A first line that is not the beginning of a head is rather another kind of file than a torn journal.
      if (is_last && (number > 1 || (end == std::string::npos && is_begin_of_head(line)))) {
        content.note =
            fmt::format("{}: the last line is torn ({} bytes) and was dropped", quote_path(path), text.size() - at);
        break;
      }
      return fail(number, number == 1 ? "not a sweep journal" : "damaged (its checksum is wrong)");
    }
    if (number == 1) {
      const auto head = entry->find("journal");
      std::optional<JournalHead> read = head == entry->end() ? std::nullopt : head_from(*head);
      if (!read) return fail(number, "not a sweep journal that this version can read");
      content.head = std::move(*read);
      stored_head = *head;
    } else if (const auto plan = entry->find("plan"); plan != entry->end()) {
      content.plan = *plan;
      content.point_keys.clear();
      for (const Json& key : entry->value("points", Json::array()))
        if (key.is_string()) content.point_keys.push_back(key.get<std::string>());
    } else if (const auto point = entry->find("point"); point != entry->end() && point->is_string()) {
      if (const auto tally = entry->find("tally"); tally != entry->end()) {
        if (content.batches.empty()) {
          check_numbers = stored_check_numbers(stored_head, *tally);
          content.head.unrecorded.fill(true);
          for (const std::optional<std::size_t> check : check_numbers)
            if (check) content.head.unrecorded[*check] = false;
        }
        upgrade_tally(*tally, check_numbers);
      }
      std::optional<Batch> batch = batch_from(*entry);
      if (!batch) return fail(number, "not a batch of runs");
      content.batches[point->get<std::string>()].push_back(std::move(*batch));
    } else {
      return fail(number, "not a journal entry");
    }
    at = end + 1;
    content.lines = number;
    content.sound_bytes = at;
  }
  return {std::move(content), ""};
}

JournalWriter::~JournalWriter() {
  if (file_ >= 0) ::close(file_);
}

std::optional<std::string> JournalWriter::open(const std::string& path) {
  path_ = path;
  file_ = platform::open_for_exclusive_append(path);
  if (file_ >= 0) return std::nullopt;
  if (errno != EWOULDBLOCK) return "cannot write the journal " + quote_path(path) + ": " + why();
  return "another sweep is writing the journal " + quote_path(path);
}

std::optional<std::string> JournalWriter::cut_to(std::uint64_t bytes) {
  struct stat status {};
  if (::fstat(file_, &status) == 0 && status.st_size > static_cast<off_t>(bytes) &&
      ::ftruncate(file_, static_cast<off_t>(bytes)) != 0)
    return "cannot write the journal " + quote_path(path_) + ": " + why();
  return std::nullopt;
}

std::optional<std::string> JournalWriter::append(const Json& entry) {
  const std::string line = line_of(entry);
  std::size_t written = 0;
  while (written < line.size()) {
    const ssize_t now = ::write(file_, line.data() + written, static_cast<unsigned>(line.size() - written));
    if (now < 0 && errno == EINTR) continue;
    if (now < 0) return "cannot write the journal " + quote_path(path_) + ": " + why();
    written += static_cast<std::size_t>(now);
  }
  return std::nullopt;
}

std::optional<std::string> JournalWriter::write_head(const JournalHead& head) { return append(head_entry(head)); }
std::optional<std::string> JournalWriter::write_plan(const Json& plan) { return append({{"plan", plan}}); }
std::optional<std::string> JournalWriter::write_plan(const Json& plan, const std::vector<std::string>& point_keys) {
  return append(plan_entry(plan, point_keys));
}
std::optional<std::string> JournalWriter::write_batch(const std::string& point_key, const Batch& batch) {
  return append(batch_entry(point_key, batch));
}

std::string journal_text(const JournalContent& content) {
  std::string text = line_of(head_entry(content.head)) + line_of(plan_entry(*content.plan, content.point_keys));
  for (const auto& [key, batches] : content.batches)
    for (const Batch& batch : batches) text += line_of(batch_entry(key, batch));
  return text;
}

}  // namespace lockstep
