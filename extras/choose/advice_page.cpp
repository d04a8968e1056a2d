#include "extras/choose/advice_page.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "lab/report/table.hpp"
#include "lab/input/json_text.hpp"
#include "lab/input/units.hpp"
#include "extras/choose/advice_tables.hpp"
#include "extras/choose/library_settings.hpp"
#include "lab/report/text_page.hpp"

namespace lockstep::choose {
namespace {

constexpr std::size_t page_columns = 80, narrowest_text = 20;

/// With `label` in front of its first line, and as many spaces in front of the others.
std::string paragraph(std::string_view text, std::size_t width, const std::string& label = "") {
  std::string out;
  for (const std::string& line : wrapped(plain(text), std::max(width, label.size() + narrowest_text) - label.size()))
    out += (out.empty() ? label : std::string(label.size(), ' ')) + line + "\n";
  return out;
}

std::string table_text(const Console& console, const AdviceTable& table, std::size_t width) {
  std::vector<Column> columns;
  for (const std::string& heading : table.rows.front()) {
    std::size_t widest = 2;
    for (const auto& row : table.rows) widest = std::max(widest, columns_of(row[columns.size()]));
    columns.push_back({heading, widest, heading == "lock" || heading == "servers" ? Align::left : Align::right});
  }
  const Table layout(std::move(columns));
  std::string out = "\n" + table.title + "\n" + styled(console, Style::faint, layout.heading()) + "\n";
  for (std::size_t i = 1; i < table.rows.size(); ++i) out += layout.row(table.rows[i]) + "\n";
  return table.legend.empty() ? out : out + paragraph(table.legend, width, "    ");
}

void write_causes(TextPage& out, const JobSystem& system, const Advice& advice, bool all, std::size_t width) {
  constexpr std::size_t in_full = 3;
  if (advice.causes.empty()) return;
  const bool has_symptom = system.symptom != Symptom::none;
  if (!has_symptom) out.part(Shown::if_room);
  if (!has_symptom) out.raw("\n" + std::string(causes_title(system)));
  for (std::size_t i = 0; i < advice.causes.size(); ++i) {
    const PossibleCause& cause = advice.causes[i];
    if (!has_symptom && !all && i == in_full + 1)
      return out.append(paragraph(fmt::format("and {} more: see --symptom ran-twice", advice.causes.size() - i), width, "  - "));
    const bool is_full = has_symptom && (all || i < in_full);
    if (has_symptom) out.part(i < in_full ? Shown::always : Shown::in_details);
    if (has_symptom && (i == 0 || all || i == in_full)) out.raw("");
    out.append(paragraph(cause_sentence(cause), width, has_symptom ? fmt::format("{:>2}. ", i + 1) : "  - "));
    if (!is_full) continue;
    out.part(i < in_full ? Shown::if_room : Shown::in_details);
    out.append(paragraph(cause.look_for, width, "    Look for  ") + paragraph(cause.fix, width, "    Fix       "));
  }
}

std::string flag_name(std::string key) {
  std::replace(key.begin(), key.end(), '_', '-');
  return key;
}

Json json_of(const Monthly& monthly) { return {{"value", monthly.value}, {"low", monthly.low}, {"high", monthly.high}}; }
Json json_of(std::optional<Duration> length) { return length ? Json(length->count()) : Json(); }

Json json_of(const Findings& found) {
  const Option& option = found.option;
  Json json = {{"lock", option.lock},
               {"renew", option.renew ? Json(format_duration(*option.renew)) : Json()},
               {"in_use", option.is_present},
               {"doubled_a_month", json_of(found.doubled)},
               {"harmed_a_month", json_of(found.harmed)},
               {"harmed_a_month_with_fencing", found.fenced ? json_of(*found.fenced) : Json()},
               {"wait_p50_ns", found.wait_p50.count()},
               {"wait_p99_ns", found.wait_p99.count()},
               {"blocked_after_crash_ns", json_of(found.blocked)},
               {"needs", option.setup->text},
               {"runs", found.runs},
               {"ttl", has_ttl(option) ? Json(format_duration(option.ttl)) : Json()},
               {"hold_at_least", format_duration(option.hold_at_least)},
               {"durable", option.durable || option.setup->keeps_data},
               {"watches", (option.watch && can_watch(option)) || algorithm_of(option).loss_signal == LossSignal::callback},
               {"recovery_ns", json_of(found.recovery)},
               {"library", option.library.empty() ? Json() : Json(option.library)},
               {"renew_deadline", option.deadline ? Json(format_duration(*option.deadline)) : Json()},
               {"waits", waits_text(option.waits)},
               {"repeated_a_month", found.repeated},
               {"overlapping_a_month", found.overlapping},
               {"skipped_a_month", found.skipped},
               {"fixed_lease", option.has_fixed_lease},
               {"survives_outage", found.survives_outage},
               {"race", found.race ? Json(*found.race) : Json()}};
  for (std::size_t i = 0; i < cause_names.size(); ++i) json["by_cause"][cause_names[i]] = found.by_cause[i];
  if (found.load)
    json["load"] = {{"throughput_per_s", found.load->throughput},
                    {"queue_p50_ns", json_of(found.load->wait_p50)},
                    {"queue_p99_ns", json_of(found.load->wait_p99)}};
  return json;
}

void write_details(TextPage& out, const Console& console, const AdvicePage& page, bool all) {
  const Advice& advice = page.advice;
  const std::size_t width = std::min(page_columns, console.width.value_or(page_columns));
  const bool has_symptom = page.system.symptom != Symptom::none;
  if (!has_symptom) {
    for (const AdviceTable& table : tables_of(page.system, advice, all)) out.append(table_text(console, table, width));
    out.raw("\nWhat to monitor");
    for (const std::string& line : advice.watch) out.append(paragraph(line, width, "  - "));
  }
  out.raw("\nAssumed (? not given: a guess)");
  for (const Assumption& assumption : page.assumptions) {
    out.append(paragraph(assumption.text, width, fmt::format("  {} {:<15}", assumption.is_given ? ' ' : '?', flag_name(assumption.key))));
  }
  if (has_symptom) {
    if (!advice.causes.empty())
      out.append("\n" + paragraph(fmt::format("Causes are ranked by your numbers, what you noticed, and how common they are. Each was "
                                              "reproduced in a simulation, unless it says otherwise. --show N replays cause N{}. "
                                              "Without --symptom, the answer is the cheapest change.",
                                              all ? "" : "; --all describes every cause"), width));
    return;
  }
  out.append("\n" + paragraph(fmt::format("{} {} --show N replays a duplicate of line N{}.", advice.sensitive, method_words(advice),
                                          all ? "" : "; --all compares every lock"), width));
}

}  // namespace

std::string advice_details(const Console& console, const AdvicePage& page) {
  TextPage out(console, page_columns);
  write_details(out, console, page, false);
  return out.take();
}

std::string advice_text(const Console& console, const AdvicePage& page, bool all) {
  const Advice& advice = page.advice;
  const std::size_t width = std::min(page_columns, console.width.value_or(page_columns));
  TextPage out(console, width);
  for (const std::string& warning : advice.warnings) out.append(paragraph(warning, width));
  for (const AnswerLine& line : advice.simulated) out.append(paragraph(line.text, width, fmt::format("{:<8}", line.label)));
  for (const AnswerLine& line : advice.opening) {
    std::string text = paragraph(line.text, width, fmt::format("{:<8}", line.label));
    text.pop_back();
    out.raw(styled(console, Style::strong, text));
  }
  const bool has_symptom = page.system.symptom != Symptom::none;
  write_causes(out, page.system, advice, all || (!has_symptom && !console.is_brief), width);
  out.part(Shown::always);
  if (console.is_brief && has_symptom && advice.causes.size() > 3)
    out.raw(fmt::format("    and {} less likely", advice.causes.size() - 3));
  std::vector<std::string> caveats = advice.caveats;
  if (console.is_brief)
    for (const std::string& minor : advice.minor_caveats) std::erase(caveats, minor);
  if (!caveats.empty()) out.append("\n" + paragraph(fmt::format("{}", fmt::join(caveats, " ")), width));

  out.part(Shown::in_details);
  if (!has_symptom) {
    out.raw("\nYour options, cheapest first (> advised)");
    for (const AdviceStep& step : advice.steps) out.append(paragraph(step.text, width, step.is_advised ? "  > " : "  - "));
  }
  write_details(out, console, page, all);
  if (has_symptom) return out.take();

  out.part(Shown::always);
  if (!advice.doubt.empty()) return out.take();
  if (console.is_brief && advice.is_kept) out.append(paragraph(not_simulated, width));
  out.raw(fmt::format("\nSettings for {}", title_of(advice.findings.front().option)));
  out.part(Shown::if_room);
  for (const std::string& note : advice.notes) out.append(paragraph(note, width, "  "));
  out.part(Shown::always);
  for (const std::string& line : advice.settings) out.raw("    " + styled(console, Style::strong, line));
  return out.take();
}

std::string advice_json(const AdvicePage& page) {
  const Advice& advice = page.advice;
  Json json = {{"answer", advice.answer},
               {"jobs_a_month", page.system.jobs_a_month()},
               {"locks", Json::array()},
               {"watch", advice.watch},
               {"sensitive_to", advice.sensitive},
               {"target_a_month", page.system.tolerates_none() ? 0 : page.system.target()},
               {"settings", advice.settings},
               {"notes", advice.notes},
               {"left_out", advice.left_out},
               {"partial", advice.is_partial}};
  json["advised_system"] = system_with(Json::object(), page.system, advice.findings.front().option);
  json["advised_settings"] = settings_json(advice.findings.front().option);
  json["no_verdict"] = advice.doubt.empty() ? Json() : Json(advice.doubt);
  json["guessed_ttl"] = page.system.has_guessed_ttl;
  json["causes"] = json["steps"] = Json::array();
  for (const PossibleCause& cause : advice.causes)
    json["causes"].push_back({{"name", cause.name}, {"condition", cause.condition}, {"look_for", cause.look_for},
                              {"fix", cause.fix}, {"simulated", cause.scenario.has_value()}, {"a_month", cause.a_month ? Json(*cause.a_month) : Json()}});
  if (advice.step_downs)
    json["step_downs_a_month"] = {{"in_use", *advice.step_downs}, {"advised", advice.advised_step_downs.value_or(*advice.step_downs)}};
  for (std::size_t i = 0; i < advice.findings.size(); ++i) {
    json["locks"].push_back(json_of(advice.findings[i]));
    json["locks"].back()["settings"] = library_settings(advice.findings[i].option, can_wait(page.system, advice.findings[i].option));
    json["locks"].back()["reason"] = advice.reasons[i];
  }
  for (const AdviceStep& step : advice.steps)
    json["steps"].push_back({{"kind", step.kind}, {"text", step.text}, {"advised", step.is_advised}});
  for (const Assumption& one : page.assumptions) json["assumed"][one.key] = {{"text", one.text}, {"given", one.is_given}};
  for (const Findings& found : advice.searched) json["searched"].push_back(json_of(found));
  if (advice.atomic)
    json["atomic_decrement"] = {{"throughput_per_s", advice.atomic->throughput}, {"stock", advice.atomic->stock}, {"sold", advice.atomic->sold}};
  return compact_text(json) + "\n";
}

}  // namespace lockstep::choose
