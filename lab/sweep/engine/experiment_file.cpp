#include "lab/sweep/engine/experiment_file.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/input/suggestion.hpp"
#include "lab/report/table.hpp"
#include "lab/scenario/format/experiment_keys.hpp"
#include "lab/scenario/format/json_cursor.hpp"
#include "lab/scenario/format/spelling.hpp"
#include "lab/scenario/value_list.hpp"
#include "lab/scenario/variant.hpp"
#include "sim/kernel/ascii.hpp"

namespace lockstep {
namespace {

/// A single value stands for an array of one.
std::vector<JsonCursor> each_of(const std::optional<JsonCursor>& at) {
  if (!at) return {};
  return at->is_array() ? at->elements().value_or(std::vector<JsonCursor>()) : std::vector{*at};
}

/// A key that is a pointer is shown in quotes, since "~1algorithm~1ttl" is hard to find in a file.
std::vector<JsonCursor::Member> members_of(const std::optional<JsonCursor>& at, std::string_view what) {
  std::vector<JsonCursor::Member> members;
  if (!at) return members;
  for (const auto& [key, value] : at->members(what).value_or(members))
    members.push_back({key, key.find('/') == std::string::npos
                                ? value
                                : JsonCursor(value.value(), at->pointer() + '/' + quote(key), at->problems())});
  return members;
}

std::optional<std::size_t> read_hit(const std::string& name, const JsonCursor& at) {
  if (const std::optional<std::size_t> hit = hit_named(name)) return hit;
  std::vector<std::string> names;
  for (std::size_t hit = 0; hit < hits_in_use(); ++hit) {
    names.push_back(hit_name(hit));
    std::string& title = names.emplace_back(hit_title(hit));
    std::replace(title.begin(), title.end(), ' ', '_');
  }
  at.expected(R"(the name of a check, "data" or "any")", quote(name), suggest(name, names).value_or(""));
  return std::nullopt;
}

std::vector<std::size_t> read_hits(const std::optional<JsonCursor>& at) {
  std::vector<std::size_t> hits;
  for (const JsonCursor& name : each_of(at))
    if (const auto hit = read_hit(label_of(name.value()), name); hit && std::count(hits.begin(), hits.end(), *hit) == 0)
      hits.push_back(*hit);
  return hits;
}

bool is_setting(const JsonCursor::Member& member) {
  const auto& [pointer, at] = member;
  if (!pointer.starts_with('/') || pointer.find('=') != std::string::npos) {
    std::string meant = '/' + pointer;
    std::replace(meant.begin(), meant.end(), '.', '/');
    if (at.is_object() && !at.value().empty()) meant += '/' + at.value().begin().key();
    const std::vector<const Setting*> keys = keys_of(ObjectKind::scenario);
    const auto starts_it = [&meant](const Setting* key) { return covers('/' + std::string(key->name), meant); };
    at.expected(R"(a JSON pointer such as "/algorithm/ttl")", quote(pointer),
                std::any_of(keys.begin(), keys.end(), starts_it) ? meant : "");
  } else if (pointer == "/seed") {
    at.complain(R"(cannot vary: all points share their seeds, and "runs" says how many there are)");
  } else if (covers("/expect", pointer)) {
    at.complain(R"(is no setting: a variant has its assertions under "expect", without a slash)");
  } else if (covers("/experiment", pointer) || pointer == variant_pointer) {
    at.complain("is no setting of a run");
  } else {
    return true;
  }
  return false;
}

std::optional<Variation> read_parameter(const JsonCursor::Member& member) {
  if (!is_setting(member)) return std::nullopt;
  const JsonCursor& at = member.value;
  std::string list = label_of(at.value());
  if (at.is_array()) list = list.substr(1, list.size() - 2);
  if (trimmed(list).empty()) {
    at.expected(R"(values such as ["5s", "10s"] or "5s..30s/5s")");
    return std::nullopt;
  }
  ParsedVariation parsed = parse_variation(member.key + '=' + list);
  if (!parsed.variation)
    at.complain(parsed.error.substr(parsed.error.starts_with(member.key) ? member.key.size() + 2 : 0));
  return std::move(parsed.variation);
}

std::vector<Variation> read_selection(const std::optional<JsonCursor>& at, const std::vector<Variation>& parameters) {
  std::vector<Variation> selection;
  for (const JsonCursor::Member& member : members_of(at, R"(an object such as {"/algorithm/ttl": "30s"})")) {
    std::optional<Variation> chosen = read_parameter(member);
    if (!chosen) continue;
    const auto parameter = std::find_if(parameters.begin(), parameters.end(),
                                        [&](const auto& each) { return each.pointer == member.key; });
    if (parameter == parameters.end()) {
      member.value.complain(R"(is not one of "parameters")");
      continue;
    }
    for (const Json& value : chosen->values)
      if (std::none_of(parameter->values.begin(), parameter->values.end(),
                       [&](const auto& each) { return meaning_of(each) == meaning_of(value); }))
        member.value.expected("one of the parameter's values", describe(value));
    selection.push_back(std::move(*chosen));
  }
  return selection;
}

void read_assertions(const JsonCursor& at, const std::optional<std::string>& variant, ExperimentSpec& experiment) {
  using Kind = ExperimentExpectation::Kind;
  const std::size_t before = experiment.expectations.size() + at.problems().count();
  ObjectCursor object(at, experiment_expect_settings);
  if (!object) return;
  const std::vector<Variation> selection = read_selection(object.take("at"), experiment.parameters);
  const auto add = [&](Kind kind, std::size_t hit, const JsonCursor& place) -> ExperimentExpectation& {
    return experiment.expectations.emplace_back(
        ExperimentExpectation{.kind = kind, .variant = variant, .at = selection, .hit = hit, .place = place.pointer()});
  };
  for (const auto& [kind, key] : {std::pair(Kind::never, "never"), {Kind::sometimes, "sometimes"}}) {
    const std::optional<JsonCursor> list = object.take(key);
    const std::vector<JsonCursor> names = each_of(list);
    for (const std::size_t hit : read_hits(list))
      add(kind, hit, *std::find_if(names.begin(), names.end(), [hit](const JsonCursor& name) {
            return hit_named(label_of(name.value())) == hit;
          }));
  }
  for (const auto& [name, bound] : members_of(object.take("probability"), R"(an object such as {"data": "< 1%"})")) {
    const std::optional<std::size_t> hit = read_hit(name, bound);
    const std::optional<Claim> claim = parse_claim(label_of(bound.value()));
    if (!claim) bound.expected(std::string(a_claim));
    if (hit && claim) add(Kind::probability, *hit, bound).claim = *claim;
  }
  for (const auto& [metric, bounds] : members_of(object.take("numbers"), R"(an object such as {"refusals": "< 2"})"))
    for (const JsonCursor& bound : each_of(bounds)) {
      const std::string comparison(trimmed(label_of(bound.value())));
      if (comparison.find_first_of("<>=!") != 0) {
        bound.expected(R"(a comparison such as ">= 2")");
        continue;
      }
      experiment.bounds.push_back({fmt::format("{} {}", metric, comparison), bound.pointer()});
      add(Kind::number, any_check, bound).bound = experiment.bounds.back().text;
    }
  if (experiment.expectations.size() + at.problems().count() == before)
    at.expected(R"("never", "sometimes", "probability" or "numbers")", "no assertion");
}

void read_variants(const JsonCursor& at, ExperimentSpec& experiment) {
  constexpr std::size_t name_max = 60;
  const auto variants = members_of(at, R"(variants by name, such as {"SETNX": {"/algorithm/name": "setnx"}})");
  if (variants.size() > variants_max)
    return at.expected(fmt::format("at most {} variants", variants_max), std::to_string(variants.size()));
  for (const auto& [name, keys] : variants) {
    if (trimmed(name).empty() || columns_of(name) > name_max || plain(name) != name)
      keys.expected(fmt::format("a name of 1 to {} printable characters", name_max), quote(name));
    VariantSpec variant{name, Json::object()};
    for (const JsonCursor::Member& member : members_of(keys, R"(overrides such as {"/algorithm/name": "setnx"})")) {
      if (member.key == "expect") {
        for (const JsonCursor& one : each_of(member.value)) read_assertions(one, name, experiment);
      } else if (is_setting(member)) {
        for (const auto& earlier : variant.overrides.items())
          if (covers(member.key, earlier.key()))
            member.value.complain("overwrites " + quote(earlier.key()) + "; put it first");
        variant.overrides[member.key] = member.value.value();
      }
    }
    experiment.variants.push_back(std::move(variant));
  }
}

void read_baseline(const JsonCursor& at, ExperimentSpec& experiment) {
  std::vector<std::string> names;
  for (const VariantSpec& variant : experiment.variants) names.push_back(variant.name);
  const std::string name = label_of(at.value());
  if (std::count(names.begin(), names.end(), name) > 0)
    experiment.baseline = name;
  else
    at.expected("the name of a variant", describe(at.value()), suggest(name, names).value_or(""));
}

/// So that the table has the numbers behind each chart.
void ask_for_figures(ExperimentSpec& experiment) {
  const bool has_metrics = !experiment.metrics.empty();
  const auto ask = [&experiment](const std::string& metric, const std::string& place) {
    if (std::none_of(experiment.metrics.begin(), experiment.metrics.end(),
                     [&](const auto& each) { return question_key(each.text) == question_key(metric); }))
      experiment.metrics.push_back({metric, place});
  };
  for (const FigureSpec& figure : experiment.figures) {
    if (figure.form == FigureSpec::Form::grants_per_client) {
      if (!has_metrics) ask("fairness", figure.place);
    } else if (figure.form == FigureSpec::Form::wait_distribution) {
      if (!has_metrics) ask("acquire_latency.p99", figure.place);
    } else if (const std::optional<std::size_t> hit = hit_named(figure.shown); !hit) {
      ask(figure.shown, figure.place);
    } else if (std::count(experiment.checks.begin(), experiment.checks.end(), *hit) == 0) {
      experiment.checks.push_back(*hit);
    }
  }
}

}  // namespace

std::string question_key(const std::string& text) {
  const std::size_t sign = std::min(text.find_first_of("<>=!"), text.size());
  std::string key = canonical_metric(std::string(trimmed(text.substr(0, sign)))) + text.substr(sign);
  std::erase(key, ' ');
  return key;
}

ExperimentSpec read_experiment(const Json& json, Problems& problems) {
  ExperimentSpec experiment;
  ObjectCursor object(JsonCursor(json, "/experiment", problems), experiment_settings);
  if (!object) return experiment;
  if (const auto at = object.take("runs")) experiment.runs = at->natural(1, 1'000'000'000);
  for (const auto& member :
       members_of(object.take("parameters"), R"(an object such as {"/algorithm/ttl": "5s,10s"})")) {
    for (const Variation& earlier : experiment.parameters)
      if (covers(member.key, earlier.pointer))
        member.value.complain("overwrites " + quote(earlier.pointer) + "; put it first");
    if (std::optional<Variation> parameter = read_parameter(member))
      experiment.parameters.push_back(std::move(*parameter));
  }
  if (const auto at = object.take("variants")) read_variants(*at, experiment);
  for (const auto& label : members_of(object.take("labels"), R"(an object such as {"/faults/0/for": "pause length"})"))
    if (is_setting(label)) label.value.text();
  if (const auto at = object.take("baseline")) read_baseline(*at, experiment);
  experiment.hides_other_checks = object.has("checks");
  experiment.checks = read_hits(object.take("checks"));
  for (const JsonCursor& metric : each_of(object.take("metrics")))
    if (const auto text = metric.text("the name of a metric")) experiment.metrics.push_back({*text, metric.pointer()});
  if (const auto at = object.take("figures")) experiment.figures = read_figures(*at);
  ask_for_figures(experiment);
  for (const JsonCursor& one : each_of(object.take("expect"))) read_assertions(one, std::nullopt, experiment);
  return experiment;
}

ExperimentSpec experiment_of(const SweepPlan& plan) {
  if (!plan.is_experiment()) return {};
  Problems unreported;
  ExperimentSpec experiment = read_experiment(plan.experiment, unreported);
  for (const Change& change : plan.changes)
    if (change.pointer == variant_pointer)
      std::erase_if(experiment.variants,
                    [&](const VariantSpec& variant) { return variant.name != label_of(change.value); });
  return experiment;
}

}  // namespace lockstep
