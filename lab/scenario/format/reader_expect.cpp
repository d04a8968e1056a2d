// Bounds, and what a run is expected to show.
#include <algorithm>
#include <set>
#include <utility>

#include "lab/input/limits.hpp"
#include "lab/scenario/format/caveat_kinds.hpp"
#include "lab/scenario/format/number_bound.hpp"
#include "lab/scenario/format/reader_parts.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/spelling.hpp"

namespace lockstep::reading {
namespace {

std::optional<Check> read_check(const JsonCursor& at) {
  const std::string name = at.is_text() ? at.value().get<std::string>() : "";
  if (const std::optional<Check> check = check_named(name)) return check;
  one_of(at, "the name of a check", check_names());
  if (at.problems().count() <= limits::problems)
    if (std::string& meant = at.problems().kept().back().suggestion; meant.empty())
      meant = suggest(name, check_spellings()).value_or("");
  return std::nullopt;
}

std::vector<Check> read_checks(const std::optional<JsonCursor>& at) {
  if (!at) return {};
  const auto elements = at->elements("an array of checks");
  if (!elements) return {};
  std::vector<Check> result;
  std::set<Check> seen;
  for (const JsonCursor& element : *elements) {
    const std::optional<Check> check = read_check(element);
    if (!check) continue;
    if (!seen.insert(*check).second) {
      element.expected("each check once", quote(name_of(*check)) + " again");
      continue;
    }
    result.push_back(*check);
  }
  return result;
}

/// A client or a fault need not exist, since --with may remove it. Such a declaration covers nothing.
std::optional<IntendedCaveat> read_caveat(const JsonCursor& at) {
  const std::optional<std::string> text = at.text("a caveat such as \"still_waiting:bob\"");
  if (!text) return std::nullopt;
  const std::size_t colon = text->find(':');
  std::vector<std::string> kinds;
  for (const CaveatWord& word : caveat_words) kinds.emplace_back(word.name);
  const auto kind = JsonCursor(text->substr(0, colon), at.pointer(), at.problems()).word(kinds);
  if (!kind) return std::nullopt;
  IntendedCaveat caveat{static_cast<CaveatKind>(*kind)};
  if (colon == std::string::npos) return caveat;
  caveat.subject = text->substr(std::min(text->find_first_not_of(' ', colon + 1), text->size()));
  const std::string subject(caveat_words[*kind].subject);
  if (subject.empty() || caveat.subject.empty()) {
    at.expected(quote(declaration_of({caveat.kind, subject})));
  } else if (subject == check_subject && !(caveat.kind == CaveatKind::inconclusive && caveat.subject == "any")) {
    if (const auto check = read_check({caveat.subject, at.pointer(), at.problems()})) caveat.subject = name_of(*check);
  }
  return caveat;
}

std::vector<IntendedCaveat> read_caveats(const std::optional<JsonCursor>& at) {
  std::vector<IntendedCaveat> caveats;
  if (const auto elements = at ? at->elements("an array of caveats") : std::nullopt)
    for (const JsonCursor& element : *elements)
      if (const auto caveat = read_caveat(element)) caveats.push_back(*caveat);
  return caveats;
}

/// One comparison, such as ">= 2", of the metric `name`.
void read_comparison(const JsonCursor& at, const std::string& name, MetricUnit unit, Reading& reading) {
  ParsedBound parsed;
  if (at.is_text()) parsed = parse_bound(name, unit, at.value().get<std::string>());
  if (parsed.bound) {
    reading.scenario.expect.numbers.push_back(std::move(*parsed.bound));
  } else if (parsed.suggestion.empty()) {
    at.expected(a_bound(unit));
  } else {
    at.expected(a_bound(unit), describe(at.value()), parsed.suggestion);
  }
}

/// One comparison or an array of them, all of which must hold: ["> 10s", "<= 10.2s"].
void read_number(const JsonCursor::Member& member, const std::vector<std::string>& metrics, Reading& reading) {
  const JsonCursor& at = member.value;
  const std::string name = canonical_metric(member.key);
  const auto unit = known_metric(name, reading.scenario);
  if (!unit) {
    at.complain("is not a known metric", suggest(member.key, metrics).value_or(""));
    return;
  }
  if (!at.value().is_array()) {
    read_comparison(at, name, *unit, reading);
    return;
  }
  const auto comparisons = at.elements();
  if (comparisons->empty() || comparisons->size() > limits::comparisons) {
    at.expected("one to " + std::to_string(limits::comparisons) + " comparisons",
                std::to_string(comparisons->size()) + " of them");
    return;
  }
  for (const JsonCursor& comparison : *comparisons) read_comparison(comparison, name, *unit, reading);
}

void read_probabilities(ObjectCursor& object, Expectations& expect) {
  const auto at = object.take("probability");
  const auto runs_at = object.take("runs");
  if (!at) {
    if (runs_at) runs_at->complain("has no effect without \"probability\"");
    return;
  }
  constexpr std::uint64_t runs_max = 1'000'000'000;
  if (runs_at) expect.runs = runs_at->natural(1, runs_max).value_or(expect.runs);
  const auto members = at->members("an object such as {\"mutual_exclusion\": \"< 1e-3 @ 95%\"}");
  if (!members) return;
  for (const JsonCursor::Member& member : *members) {
    const std::optional<Check> check = check_named(member.key);
    if (!check && member.key != "any") {
      member.value.complain("is neither a check nor \"any\"", suggest(member.key, check_spellings()).value_or(""));
      continue;
    }
    for (const ProbabilityExpectation& earlier : expect.probabilities)
      if (check && earlier.check == check) member.value.expected("each check once", quote(name_of(*check)) + " again");
    const auto claim = parse_claim(member.value.is_text() ? member.value.value().get<std::string>() : std::string());
    if (claim) {
      expect.probabilities.push_back({check, *claim});
    } else {
      member.value.expected(std::string(a_claim));
    }
  }
}

void read_expectations(const JsonCursor& at, Reading& reading) {
  ObjectCursor object(at, ObjectKind::expect);
  if (!object) return;
  Expectations& expect = reading.scenario.expect;
  const auto sometimes_at = object.take("sometimes");
  expect.never = read_checks(object.take("never"));
  expect.sometimes = read_checks(sometimes_at);
  for (const Check never : expect.never) {
    for (const Check sometimes : expect.sometimes) {
      if (never == sometimes)
        sometimes_at->complain(quote(name_of(never)) + " contradicts \"never\", which lists it too");
    }
  }
  read_probabilities(object, expect);
  expect.caveats = read_caveats(object.take("caveats"));
  if (const auto numbers_at = object.take("numbers")) {
    const auto members = numbers_at->members("an object such as {\"acquisitions\": \">= 2\"}");
    if (!members) return;
    if (members->size() > limits::numbers) {
      numbers_at->expected("at most " + std::to_string(limits::numbers) + " numbers");
      return;
    }
    const std::vector<std::string> metrics = metric_names(reading.scenario);
    for (const JsonCursor::Member& member : *members) read_number(member, metrics, reading);
  }
}

void check_pointer(const JsonCursor& at) {
  constexpr const char* a_pointer = "a JSON pointer such as \"/algorithm/ttl\"";
  const std::optional<std::string> text = at.text(a_pointer);
  if (text && (!text->starts_with('/') || text->ends_with('/') || text->find_first_of(" ,;=") != std::string::npos))
    at.expected(a_pointer);
}

/// These keys do not affect a run, so the scenario does not keep them. lab/teach/exercise takes them from the file.
void check_grading_keys(ObjectCursor& root, Reading& reading) {
  if (const auto goal = root.take("goal")) {
    read_expectations(*goal, reading);
    const Expectations read = std::exchange(reading.scenario.expect, {});
    if (!read.probabilities.empty()) goal->complain("cannot have \"probability\"; \"fault_model\" tests more than one run");
    if (!read.caveats.empty()) goal->complain("cannot have \"caveats\"; they belong in \"expect\"");
    if (goal->is_object() && goal->value().empty()) goal->expected("\"never\", \"sometimes\" or \"numbers\"");
  }
  if (const auto places = root.take("may_change")) {
    if (places->is_text())
      check_pointer(*places);
    else if (const auto pointers = places->elements("an array of JSON pointers"))
      std::for_each(pointers->begin(), pointers->end(), check_pointer);
  }
  const auto model = root.take("fault_model");
  if (model) model->text("kinds of faults such as \"pause<=5s,crash\"");
  if (const auto count = root.take("max_faults"); count && count->natural(1, 2) && !model)
    count->complain("has no effect without \"fault_model\"");
}

}  // namespace

void read_expect(ObjectCursor& root, Reading& reading) {
  if (const auto bounds_at = root.take("bounds"))
    if (ObjectCursor bounds(*bounds_at, ObjectKind::bounds); bounds)
      read_settings(bounds, bounds_settings, &reading.scenario.bounds, reading);
  check_grading_keys(root, reading);
  if (const auto at = root.take("expect")) read_expectations(*at, reading);
}

}  // namespace lockstep::reading

lockstep::Expectations lockstep::read_checks_and_caveats(const Json& expect) {
  Problems unreported;
  const auto member = [&](const char* key) {
    return expect.contains(key) ? std::optional(JsonCursor(expect[key], "", unreported)) : std::nullopt;
  };
  return {.never = reading::read_checks(member("never")),
          .sometimes = reading::read_checks(member("sometimes")),
          .caveats = reading::read_caveats(member("caveats"))};
}
