#include "lab/report/report.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "sim/check/words.hpp"
#include "lab/input/units.hpp"
#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"
#include "lab/report/cause_lines.hpp"
#include "lab/report/caveat_lines.hpp"
#include "lab/report/seed_text.hpp"
#include "lab/report/test_cases.hpp"
#include "lab/report/text_page.hpp"
#include "lab/input/json_text.hpp"
#include "lab/scenario/program_name.hpp"

namespace lockstep {
namespace {

constexpr std::size_t title_width_min = 20;

// Whole milliseconds are enough in a table; the page about one run has the sentence with the exact times.
std::string seconds_of(TrueTime at) { return decimal_seconds(at.since_zero() + 500us, 3) + " s"; }

std::string first_violation_of(const Summary& summary) {
  return summary.violations.empty() ? "-" : seconds_of(summary.violations.front().at);
}

std::string took(const Summary& summary) { return fmt::format("{:.3f} s", summary.wall_s); }

/// Which columns there are: on a narrow terminal the title and the number of grants give way.
struct VerdictColumns {
  std::size_t name = 0, title = 0;  ///< their widths; no title: 0
};
constexpr std::size_t status_width = 8, grants_width = 6, first_width = 9, took_width = 9, broke_width = 24, gap_width = 2;

VerdictColumns verdict_columns(const Console& console, const std::vector<VerdictTable::Entry>& entries, bool timing) {
  VerdictColumns columns{.name = columns_of("scenario")};
  std::size_t title = 0;
  for (const VerdictTable::Entry& entry : entries) {
    columns.name = std::max(columns.name, columns_of(plain(entry.name)));
    title = std::max(title, columns_of(plain(entry.title)));
  }
  const std::size_t others = status_width + columns.name + grants_width + first_width + broke_width + 5 * gap_width +
                             (timing ? took_width + gap_width : 0);
  const std::size_t room = !console.width ? title : *console.width > others ? *console.width - others : 0;
  if (room >= std::min(title, title_width_min)) columns.title = std::min(title, room);
  return columns;
}

Table verdict_table(const VerdictColumns& widths, bool timing) {
  std::vector<Column> columns = {{.heading = "", .width = status_width}, {.heading = "scenario", .width = widths.name}};
  if (widths.title > 0) {
    columns.push_back({.heading = "title", .width = widths.title});
    columns.push_back({.heading = "grants", .width = grants_width, .align = Align::right});
  }
  columns.push_back({.heading = "first at", .width = first_width, .align = Align::right});
  if (timing) columns.push_back({.heading = "took", .width = took_width, .align = Align::right});
  columns.push_back({.heading = "violation"});
  return Table(std::move(columns));
}

void write_lines(TextPage& page, std::string_view heading, const std::vector<SettingLine>& lines) {
  page.heading(heading);
  std::size_t width = 0;
  for (const SettingLine& line : lines) width = std::max(width, columns_of(plain(line.name)));
  for (const SettingLine& line : lines) page.hanging(padded(plain(line.name), width + 2), line.text);
}

void write_settings(TextPage& page, const Summary& summary) {
  std::vector<SettingLine> lines = {{"file", summary.file}};
  for (const SettingLine& setting : summary.settings)
    if (setting.text != summary.lock_loss) lines.push_back(setting);  // that stands with the verdict
  write_lines(page, "Settings", lines);
}

/// "bob for 12 s, carol for 3 s and 7 others"; empty when there is none.
std::string unmet_of(const Summary& summary, bool waiting) {
  constexpr std::size_t most = 3;
  std::string text;
  std::size_t count = 0;
  for (const UnmetWish& wish : summary.unmet) {
    if (wish.is_waiting != waiting || ++count > most) continue;
    text += fmt::format("{}{} {} {}", text.empty() ? "" : ", ", wish.client, waiting ? "for" : "after",
                        words_of(wish.waited));
  }
  if (count > most) text += fmt::format(" and {}", counted(count - most, "other"));
  return text;
}

bool has_written(const Summary& summary) {
  return summary.number("accepted_writes") + summary.number("rejected_writes") > 0;
}

/// "184 jobs: 49 ran more than once (26.6 %), 3 never ran (1.63 %)"
std::string words_of_jobs(const Summary& summary) {
  std::string text;
  for (const auto& [check, words] : {std::pair(Check::ran_twice, "ran more than once"), {Check::never_ran, "never ran"}}) {
    const std::int64_t count = summary.violation_counts[static_cast<std::size_t>(check)];
    if (count == 0) continue;
    text += fmt::format("{}{} {} ({})", text.empty() ? ": " : ", ", count, words,
                        words_of_share(summary.number("share." + std::string(name_of(check)))));
  }
  return counted(summary.number("jobs"), "job") + (text.empty() ? ", none duplicated or missed" : text);
}

void write_counts(TextPage& page, const Summary& summary) {
  page.heading("Numbers");
  const RunCounters& counters = summary.counters;
  page.hanging(fmt::format("simulated {}: ", words_of(summary.simulated)),
               counted(counters.events, "event") + ", " + counted(counters.messages, "message") + ", " +
                   counted(counters.requests, "request") + ", " + counted(counters.timeouts, "timeout"));
  if (summary.simulated < summary.duration)
    page.line(fmt::format("(stopped before the scenario's {})", words_of(summary.duration)));
  page.line(counted(summary.number("acquisitions"), "acquisition") + ", " +
            counted(summary.number("refusals"), "refusal") + ", " + counted(summary.number("releases"), "release") +
            ", " + counted(summary.number("extensions"), "renewal"));
  if (summary.number("jobs") > 0) page.line(words_of_jobs(summary));
  if (summary.number("overlaps") > 0)
    page.line(fmt::format("{} overlapped ({}), for {} in all",
                          counted(summary.number("overlaps"), "critical section"), words_of_share(summary.number("share.overlaps")),
                          words_of(Duration(summary.number("time_overlapped")))));
  if (const std::int64_t abandoned = summary.number("abandoned"); abandoned > 0)
    page.hanging(counted(abandoned, "critical section") + " abandoned: ",
                 (abandoned > 1 ? "first by " : "by ") + summary.first_abandoned);
  if (const std::int64_t unlocked = summary.number("entered_without_lock"); unlocked > 0)
    page.line(counted(unlocked, "critical section") + " ran without the lock, after a refusal");
  if (summary.number("late_releases") > 0)
    page.line(fmt::format("{} came after the lease had expired ({})", counted(summary.number("late_releases"), "release"),
                          words_of_share(summary.number("share.late_releases"))));
  if (summary.number("acquire_latency.count") > 0)
    page.hanging("acquire latency: ",
                 fmt::format("p50 {}, p90 {}, p99 {}, max {}",
                             words_of(Duration(summary.number("acquire_latency.p50"))),
                             words_of(Duration(summary.number("acquire_latency.p90"))),
                             words_of(Duration(summary.number("acquire_latency.p99"))),
                             words_of(Duration(summary.number("acquire_latency.max")))));
  if (!summary.costs.empty()) page.hanging("costs: ", summary.costs);
  for (const bool waiting : {true, false})
    if (const std::string names = unmet_of(summary, waiting); !names.empty())
      page.hanging(waiting ? "still waiting at the end: " : "gave up: ", names);
  if (summary.number("dropped_values") > 0)
    page.line("the servers discarded " + counted(summary.number("dropped_values"), "value") +
              " when they resynchronized with a new master");
  if (has_written(summary))
    page.line("the store accepted " + counted(summary.number("accepted_writes"), "write") +
              fmt::format(" and rejected {}", summary.number("rejected_writes")));
}

std::ptrdiff_t count_failed(const Summary& summary) {
  return std::count_if(summary.expectations.begin(), summary.expectations.end(),
                       [](const JudgedExpectation& one) { return one.outcome == JudgedExpectation::Outcome::failed; });
}

void write_verdict(TextPage& page, const Summary& summary, const analysis::TestVerdict& test) {
  page.heading("Verdict");
  if (test.result == analysis::TestResult::not_tested) page.paragraph(test.opening());
  if (const analysis::Caveat* opening = opening_caveat(summary.caveats, summary.verdict)) page.paragraph(opening->text + '.');
  const auto is_of_other_runs = [](const analysis::TestCase& one) { return one.is_refuted && !one.command.empty(); };
  if (const auto other = std::find_if(test.cases.begin(), test.cases.end(), is_of_other_runs); other != test.cases.end())
    page.paragraph(fmt::format("Other runs break \"{}\". The file's own run:", other->name));
  // The bad news comes first.
  if (!summary.violations.empty() || summary.broken.empty()) page.paragraph(page.wording(summary.conclusion, summary.verdict.brief_conclusion));
  if (!summary.broken.empty()) page.paragraph(page.wording(summary.broken, summary.brief_broken));
  if (summary.violations.empty() && !summary.broken.empty()) page.hanging("Other checks: ", page.wording(summary.conclusion, summary.verdict.brief_conclusion));
  if (!summary.verdict.passed() && !summary.verdict.caveats.empty())
    page.hanging("Also: ", fmt::format("{}.", fmt::join(summary.verdict.caveats, "; ")));
  for (const std::string& warning : summary.warnings) page.hanging("Warning: ", warning);
  for (const JudgedExpectation& one : summary.expectations)
    if (one.outcome == JudgedExpectation::Outcome::left_out)
      page.paragraph(fmt::format("Left out: {}, since {}.", one.text, one.found));
    else if (one.kind == JudgedExpectation::Kind::probability && one.outcome == JudgedExpectation::Outcome::not_exercised &&
             test.result != analysis::TestResult::not_tested)
      page.hanging("Warning: ", fmt::format("{} held, but {}.", one.text, one.found));
  for (const analysis::Caveat& caveat : summary.experiment_caveats) page.hanging("Experiment: ", caveat.text);
  const bool is_good_news = summary.violations.empty();
  page.part(is_good_news ? Shown::if_room : Shown::in_details);
  std::vector<std::string_view> passed;
  for (const Check check : summary.passed)
    passed.push_back(check == Check::mutual_exclusion && summary.has_shared_locks ? "too many holders" : title_of(check));
  if (!passed.empty()) page.hanging("Checked, none found: ", fmt::format("{}.", fmt::join(passed, ", ")));
  const bool has_idle_never = std::any_of(summary.caveats.begin(), summary.caveats.end(), [](const analysis::Caveat& one) {
    return one.kind == CaveatKind::not_exercised && !one.is_intended;
  });
  page.part(summary.harm != Harm::data || has_idle_never ? Shown::always : Shown::in_details);  // "intact" is good news too
  if (const std::string idle = summary.verdict.not_exercised_text(); !idle.empty()) page.hanging("Not exercised: ", idle + ".");
  page.part(Shown::in_details);
  if (summary.number("acquisitions") > 0) page.hanging("On lock loss: ", summary.lock_loss + ".");
}

void write_steps_of_breach(TextPage& page, const Summary& summary) {
  if (summary.steps.steps.empty()) return;
  page.heading("Cause");
  write_steps(page, summary.steps);
}

/// What a brief page has in place of the numbers and the lists of violations and expectations.
void write_brief(TextPage& page, const Summary& summary) {
  page.part(Shown::always);
  if (summary.has_arrivals) page.hanging("Costs: ", summary.costs + '.');
  if (summary.simulated < summary.duration)
    page.paragraph(fmt::format("The run stopped after {} of the scenario's {}.", words_of(summary.simulated),
                               words_of(summary.duration)));
  if (summary.number("jobs") > 0) page.paragraph(words_of_jobs(summary) + ".");
  if (!summary.violations.empty()) {
    std::vector<std::string> counts;
    std::int64_t most = 0;
    for (const std::size_t i : check_numbers())
      if (const auto check = static_cast<Check>(i); summary.violation_counts[i] > 0) {
        counts.push_back(fmt::format("{} {}", check == Check::stuck_lock ? summary.stuck_title : title_of(check),
                                     summary.violation_counts[i]));
        // One write can overwrite many updates, or bring some back.
        if (const std::int64_t lost = summary.number("lost_updates"); check == Check::lost_update && lost != summary.violation_counts[i])
          counts.back() += fmt::format(" (updates missing at the end: {})", lost);
        most = std::max(most, summary.violation_counts[i]);
      }
    const bool has_several = most > 1 || std::any_of(summary.violations.begin(), summary.violations.end(), [&](const auto& one) {
      return !std::is_permutation(one.clients.begin(), one.clients.end(), summary.violations.front().clients.begin(),
                                  summary.violations.front().clients.end());
    });
    if (has_several) page.hanging("All violations: ", fmt::format("{}.", fmt::join(counts, ", ")));
    page.heading(has_several ? "Cause of the worst" : "Cause");
    summary.cause.empty() ? page.paragraph(summary.violations.front().text) : write_steps(page, summary.steps);
  } else {
    write_steps_of_breach(page, summary);
  }
  page.part(Shown::if_room);
  if (!summary.timeline.empty()) page.raw("");
  for (const std::string& line : summary.timeline) page.line(line);
  page.part(Shown::always);
  if (count_failed(summary) > 0) page.heading(fmt::format("Expectations ({} not held)", count_failed(summary)));
  for (const JudgedExpectation& one : summary.expectations) {
    if (one.outcome != JudgedExpectation::Outcome::failed) continue;
    page.hanging("NOT HELD  ", one.text + " (" + one.found + ")");
    if (!one.command.empty()) page.command("Replay: ", one.command, "see --quiet");
    page.part(Shown::if_room);  // the heading counts them
  }
}

/// Those that fail only under --strict. The verdict has their sentences.
std::size_t write_refused_caveats(TextPage& page, const analysis::TestVerdict& test) {
  std::size_t count = 0;
  for (const analysis::TestCase& one : test.cases) {
    if (one.status != analysis::TestCase::Status::failed || one.is_refuted) continue;
    if (count++ == 0) {
      page.part(Shown::always);
      page.heading("Caveats");
    }
    page.line(plain(one.declarations.empty() ? one.message : one.declaration()));
  }
  if (count > 0) page.paragraph(std::string(how_to_declare));
  return count;
}

/// A `never` held, but only for the faults that this seed has drawn.
bool rests_on_one_seed(const Summary& summary) {
  const auto is_of_many_runs = [](const JudgedExpectation& one) {
    return one.kind == JudgedExpectation::Kind::probability || !one.points.empty();
  };
  return summary.has_random_faults && summary.violations.empty() && !summary.declared.never.empty() &&
         std::none_of(summary.expectations.begin(), summary.expectations.end(), is_of_many_runs);
}

std::string what_held(const Summary& summary, std::size_t tested) {
  const auto idle = static_cast<std::size_t>(std::count_if(summary.expectations.begin(), summary.expectations.end(), [](const JudgedExpectation& one) {
    return one.outcome == JudgedExpectation::Outcome::not_exercised && !one.is_intended;
  }));
  return fmt::format("{} of {} held{}{}", tested - idle, counted(tested, "expectation"), rests_on_one_seed(summary) ? " with this seed" : "",
                     idle > 0 ? fmt::format(", {} not exercised", idle) : "");
}

void write_next(TextPage& page, const Summary& summary, const std::string& arguments) {
  const auto suggest = [&](std::string_view label, std::string_view verb, const std::string& change = "") {
    const std::string command = fmt::format("{} {}", program_name(), verb);
    page.command(label, command + ' ' + arguments + change, command + change + ", with the same scenario and changes");
  };
  page.heading("Next");
  if (const analysis::Caveat* opening = opening_caveat(summary.caveats, summary.verdict))
    suggest("Run it longer: ", "run", " --with /duration=" + format_duration(opening->duration_needed));
  else if (rests_on_one_seed(summary))
    suggest("The faults are random. Try other seeds: ", "sweep");
  else if (summary.is_long)
    page.paragraph("For explore or explain, shorten the scenario: they repeat the run many times.");
  else if (summary.violations.empty())
    suggest("Search for a failure: ", "explore");
  else
    suggest("Find a remedy: ", "explain");
  if (summary.harm == Harm::blemish && has_written(summary) && !summary.is_long)
    suggest("Search for corrupted data: ", "explore --check data");
  suggest("Draw it: ", "export");
}

void write_cause(TextPage& page, const Summary& summary) {
  if (summary.violations.empty()) return write_steps_of_breach(page, summary);
  page.heading(summary.cause.empty() ? "Violations" : "Cause");
  if (!summary.cause.empty()) {
    write_steps(page, summary.steps);
    page.raw("");
  }
  for (const ReportedViolation& violation : summary.violations)
    page.hanging(
        padded(seconds_of(violation.at), 11, Align::right) + "  " + padded(std::string(name_of(violation.check)) + " ", 18),
        violation.text);
  std::int64_t untold = 0;
  for (const std::size_t i : check_numbers()) untold += summary.violation_counts[i];
  for (const ReportedViolation& violation : summary.violations) untold -= violation.times;
  if (untold > 0) page.line(fmt::format("... and {} more", untold));
}

void write_expectations(TextPage& page, const Console& console, const Summary& summary, bool is_changed) {
  if (summary.expectations.empty()) return;
  page.heading(is_changed ? "Expectations of the unchanged scenario" : "Expectations");
  for (const JudgedExpectation& expectation : summary.expectations) {
    const bool has_failed = expectation.outcome == JudgedExpectation::Outcome::failed;
    const std::string word = padded(std::string(expectation.held() ? "held" : has_failed ? "NOT HELD" : name_of(expectation.outcome)), 10);
    // A sentence for what went wrong; what went as expected is already among the violations above.
    const bool has_figure = expectation.kind >= JudgedExpectation::Kind::probability && !expectation.found.empty();
    const std::string detail = expectation.outcome == JudgedExpectation::Outcome::not_exercised ? " (not exercised)"
                               : expectation.held() && !has_figure ? "" : " (" + expectation.found + ")";
    if (expectation.held() || console.colour) {
      const Style style = expectation.held() ? Style::good : has_failed ? Style::bad : Style::plain;
      page.line(styled(console, style, word) + plain(expectation.text + detail));
    } else {
      page.hanging(word, expectation.text + detail);
    }
  }
}

}  // namespace

std::string what_broke(const Summary& summary) {
  if (summary.harm == Harm::data) return "data corrupted";
  const auto count = [&](Check check) { return summary.violation_counts[static_cast<std::size_t>(check)]; };
  if (count(Check::mutual_exclusion) > 0)
    return std::string(title_of(Check::mutual_exclusion)) + (has_written(summary) ? ", data intact" : "");
  for (const std::size_t i : check_numbers())
    if (const auto check = static_cast<Check>(i); count(check) > 0)
      return check == Check::stuck_lock ? summary.stuck_title : std::string(title_of(check));
  return "none";
}

VerdictTable::VerdictTable(const Console& console, const std::vector<Entry>& entries, const ReportOptions& options)
    : console_(console),
      options_(options),
      has_titles_(verdict_columns(console, entries, options.timing).title > 0),
      table_(verdict_table(verdict_columns(console, entries, options.timing), options.timing)) {}

std::string VerdictTable::heading() const { return styled(console_, Style::strong, table_.heading()); }

std::string VerdictTable::row(const Summary& summary) const {
  const analysis::TestVerdict test = summary.test_verdict();
  std::vector<std::string> cells = {std::string(word_for(test)), plain(summary.name)};
  if (has_titles_) {
    cells.push_back(plain(summary.title));
    cells.push_back(fmt::format("{}", summary.number("acquisitions")));
  }
  cells.push_back(first_violation_of(summary));
  if (options_.timing) cells.push_back(took(summary));
  cells.push_back(what_broke(summary));
  cells = table_.cells(cells);
  cells.front() = styled(console_, style_for(test), cells.front());
  return joined(cells);
}

std::string full_report(const Console& console, const Summary& summary, const ReportOptions& options) {
  TextPage page(console, page_width_of(console));
  const analysis::TestVerdict test = summary.test_verdict();
  write_verdict(page, summary, test);
  if (console.is_brief) write_brief(page, summary);
  const std::size_t refused = write_refused_caveats(page, test);
  page.part(Shown::in_details);
  write_cause(page, summary);
  if (!summary.timeline.empty()) page.raw("");
  for (const std::string& line : summary.timeline) page.line(line);
  write_lines(page, "Clients", summary.programs);
  write_counts(page, summary);
  page.part(Shown::always);
  if (options.timing) page.line("took " + took(summary) + " of real time");
  page.part(Shown::in_details);
  write_settings(page, summary);
  write_expectations(page, console, summary, options.is_changed);
  const bool has_lesson = !summary.lesson.empty() && !options.is_changed;
  page.heading(has_lesson ? "Lesson" : "Scenario");
  page.paragraph(summary.title.empty() ? summary.name : summary.title);
  if (!summary.question.empty()) page.paragraph(summary.question);
  if (has_lesson) {
    page.raw("");
    page.paragraph(summary.lesson);
  }
  if (!summary.source.empty()) page.hanging("Source: ", summary.source);
  page.part(Shown::if_room);
  if (!summary.exercise.empty() && !options.is_changed) {
    page.heading("Exercise");
    page.paragraph(summary.exercise);
  }
  page.part(Shown::always);
  if (!options.arguments.empty()) write_next(page, summary, options.arguments);

  const std::ptrdiff_t missed = count_failed(summary);
  const auto tested = static_cast<std::size_t>(std::count_if(summary.expectations.begin(), summary.expectations.end(), [](const JudgedExpectation& one) {
    return one.outcome != JudgedExpectation::Outcome::left_out;
  }));
  page.raw("");
  // Praise for a change must not hide an expectation that it fails.
  const bool is_judged = options.is_changed && tested > 0 && !(missed > 0 && summary.judgement.is_good());
  if (test.result == analysis::TestResult::not_tested) {
    page.raw(styled(console, Style::bad, "Not tested") + fmt::format(". Digest {}.", to_hex(summary.digest)));
  } else if (refused > 0 && missed == 0) {
    page.raw(styled(console, Style::bad, "FAILED") +
             fmt::format(": {} under --strict. Digest {}.", counted(refused, "caveat"), to_hex(summary.digest)));
  } else if (!summary.broken.empty() && (is_judged ? summary.judgement.is_good() || summary.violations.empty() : tested == 0)) {
    page.raw(styled(console, Style::bad, "The lock breaks an obligation.") + fmt::format(" Digest {}.", to_hex(summary.digest)));
  } else if (is_judged) {
    const std::string sentence = page.wording(summary.judgement.sentence, summary.judgement.brief);
    const std::string& command = summary.judgement.command;  // it is never broken
    for (const std::string& line : wrapped(sentence.substr(0, sentence.size() - command.size()), page_width_of(console)))
      page.raw(styled(console, summary.judgement.is_good() ? Style::good : Style::bad, line));
    if (!command.empty()) page.raw(command);
    page.raw(fmt::format("{}Digest {}.", summary.judgement.is_good() ? "Another timing may still fail. " : "", to_hex(summary.digest)));
  } else if (tested == 0) {
    page.raw(fmt::format("ok: the scenario expects nothing{}. Digest {}.", summary.expectations.empty() ? "" : " of this run", to_hex(summary.digest)));
  } else {
    const bool fails = console.is_brief && !(summary.violations.empty() && summary.broken.empty());
    const std::string word = !summary.ok() ? "FAILED" : fails ? "Despite this failure" : "ok";
    const std::string count = missed > 0 ? fmt::format(": {} of {} did not hold.", missed, counted(tested, "expectation")) : ": " + what_held(summary, tested) + '.';
    const std::string digest = fmt::format("Digest {}.", to_hex(summary.digest));
    const bool fits = word.size() + count.size() + 1 + digest.size() <= page_width_of(console);
    page.raw(styled(console, summary.ok() ? Style::good : Style::bad, word) + count + (fits ? ' ' + digest : ""));
    if (!fits) page.raw(digest);
  }
  return page.take();
}

std::string json_line(const Summary& summary, const ReportOptions& options) {
  Json violations = Json::object();
  for (const std::size_t i : check_numbers())
    violations[std::string(name_of(static_cast<Check>(i)))] = summary.violation_counts[i];

  Json checks = Json::object();
  for (const analysis::CheckVerdict& one : summary.verdict.checks)
    checks[std::string(name_of(one.check))] = {{"status", name_of(one.status)},
                                               {"reason", one.reason.empty() ? Json() : Json(one.reason)}};

  Json first = nullptr;
  if (!summary.violations.empty()) {
    const ReportedViolation& violation = summary.violations.front();
    first = Json{{"check", name_of(violation.check)},     {"at_ns", violation.at.ns()},
                 {"lasted_ns", violation.lasted.count()}, {"clients", violation.clients},
                 {"resource", violation.resource},        {"text", violation.text},
                 {"times", violation.times}};
  }

  Json unmet = Json::array();
  for (const UnmetWish& wish : summary.unmet)
    unmet.push_back({{"client", wish.client},
                     {"lock", wish.lock},
                     {"waited_ns", wish.waited.count()},
                     {"waiting", wish.is_waiting}});

  Json expectations = Json::array();
  for (const JudgedExpectation& expectation : summary.expectations)
    expectations.push_back({{"text", expectation.text}, {"held", expectation.held()}, {"found", expectation.found},
                            {"result", name_of(expectation.outcome)}});

  Json servers = Json::array();
  for (const ServerLoad& server : summary.servers) {
    const double simulated = static_cast<double>(summary.simulated.count());
    servers.push_back({{"name", server.name},
                       {"commands", server.commands},
                       {"busy_ns", server.busy.count()},
                       {"utilisation", simulated > 0 ? static_cast<double>(server.busy.count()) / simulated : 0.0},
                       {"queue_longest", server.queue_longest},
                       {"queue_mean", server.queue_mean}});
  }

  Json numbers = Json::object();
  for (const Metric& metric : summary.numbers)
    numbers[metric.name] = metric.is_share || metric.is_in_millionths ? Json(metric.number()) : Json(metric.value);

  Json line = {{"scenario", summary.name},
               {"file", summary.file},
               {"seed", seed_json(summary.seed)},
               {"digest", to_hex(summary.digest)},
               {"simulated_ns", summary.simulated.count()},
               {"events", summary.counters.events},
               {"messages", summary.counters.messages},
               {"requests", summary.counters.requests},
               {"timeouts", summary.counters.timeouts},
               {"acquisitions", summary.number("acquisitions")},
               {"refusals", summary.number("refusals")},
               {"releases", summary.number("releases")},
               {"conclusion", summary.conclusion},
               {"violations", violations},
               {"first_violation", first},
               {"acquire_latency_ns",
                {{"count", summary.number("acquire_latency.count")},
                 {"p50", summary.number("acquire_latency.p50")},
                 {"p90", summary.number("acquire_latency.p90")},
                 {"p99", summary.number("acquire_latency.p99")},
                 {"max", summary.number("acquire_latency.max")}}},
               {"unmet", unmet},
               {"warnings", summary.warnings},
               {"expectations", expectations},
               {"title", summary.title},
               {"servers", servers},
               {"numbers", numbers},
               {"lock_loss", summary.lock_loss},
               {"checks", checks},
               {"caveats", json_of_caveats(summary.caveats)},
               {"cause", summary.cause_json}};
  std::vector<analysis::Caveat> of_many_runs = summary.experiment_caveats;
  for (const JudgedExpectation& one : summary.expectations)
    if (one.caveat && one.caveat->kind == CaveatKind::inconclusive)
      of_many_runs.push_back({one.caveat->kind, {one.caveat->subject}, one.text + ": " + one.found, one.is_intended});
  for (Json& caveat : json_of_caveats(of_many_runs)) line["caveats"].push_back(std::move(caveat));
  add_verdict(summary.test_verdict(), line);
  if (options.timing) line["wall_s"] = summary.wall_s;
  // Names come from files; a byte that is no UTF-8 must not end the program.
  return compact_text(line);
}

}  // namespace lockstep
