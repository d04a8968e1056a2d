#include "extras/application/narration.hpp"

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <fstream>
#include <tuple>

#include "extras/application/excerpts.hpp"
#include "extras/application/races.hpp"
#include "lab/input/units.hpp"
#include "lab/report/table.hpp"
#include "sim/kernel/duration_text.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

constexpr std::array<std::string_view, kind_names.size()> fault_nouns = {
    "", "a crash", "a failed effect", "a slow effect", "a lost connection", "a pause", "a data loss"};
constexpr std::array<std::string_view, kind_names.size()> fault_verbs = {
    "", "CRASHES", "", "", "LOSES ITS CONNECTION", "PAUSES", "RESTARTS EMPTY"};

std::string fault_sentence(const Test& test, const Fault& fault, const std::string& request) {
  using enum Fault::Kind;
  const ProcessSpec& process = test.processes[fault.point.process];
  const bool is_before = fault.point.side == Point::Side::before;
  const std::string_view side = side_names.at(static_cast<std::size_t>(fault.point.side));
  const std::string when = request.empty() ? "at the end of a sleep" : fmt::format("{} {}", side, request);
  const std::string own = process.name + "'s " + request, length = length_text(fault.length);
  switch (fault.kind) {
    case delay:
      return fmt::format("{} {} {} late", own, is_before ? "arrives" : "commits", length);
    case crash:
      return fmt::format("{} crashes {}, and {}", process.name, when,
                         process.restarts ? "restarts " + length + " later" : "stays down");
    case pause:
      return fmt::format("{} pauses for {} {}", process.name, length, when);
    case failed_effect:
      return own + (is_before ? " fails without effect" : " takes effect, but reports a failure");
    case slow_effect:
      return fmt::format("{} {} {} later than usual", own, is_before ? "takes effect" : "returns", length);
    case disconnect:
      return fmt::format("{} loses its connection {}{}", process.name, when,
                         is_before ? "" : ", and the reply with it");
    case data_loss:
      break;
  }
  return fmt::format("Redis restarts without its data {} {}", side, own);
}

Excerpt excerpt_of(const Step& step, std::string text, std::size_t columns) {
  constexpr std::size_t more = 28, dots = 3;
  const bool is_script = step.kind == Step::Kind::command && step.name.starts_with("EVAL");
  return {std::move(text), columns - dots + (is_script ? more : 0), step.kind == Step::Kind::statement ? more : 0};
}

std::string time_text(Duration time) { return decimal_seconds(time, 4) + " s"; }

/// By the number of steps before them. A request that a fault of its process overtakes is told where it began too.
std::multimap<std::size_t, ToldStep> remarks_of(const Test& test, const RunRecord& run) {
  std::multimap<std::size_t, ToldStep> remarks;
  const auto add = [&](const Step& step, const std::string& text) {
    if (step.process < test.processes.size())
      remarks.emplace(step.sent_after,
                      ToldStep{&step, time_text(step.sent), test.processes[step.process].name, plain(text), 0, true});
  };
  for (const Step& remark : run.remarks) add(remark, remark.text);
  std::map<std::size_t, std::size_t> last_stop;
  for (std::size_t position = 0; position < run.order.size(); ++position) {
    const Step& step = run.steps[run.order[position]];
    if (step.kind == Step::Kind::fault &&
        (step.name == name_of(Fault::Kind::crash) || step.name == name_of(Fault::Kind::pause)))
      last_stop[step.process] = position;
    if (step.is_request() && last_stop.contains(step.process) && last_stop[step.process] >= step.sent_after)
      add(step, (step.is_on_connection() ? "sends " : "calls ") + step.text);
  }
  return remarks;
}

}  // namespace

std::string length_text(Duration length) {
  std::string text = format_duration(length);
  return text.insert(text.find_first_not_of("0123456789."), " ");
}

std::string request_text(const Step& step, const std::string& text, std::size_t columns) {
  return distinct_excerpts({excerpt_of(step, text, columns)}).front();
}

RequestTexts distinct_texts(const std::vector<const Step*>& steps, std::size_t columns) {
  std::vector<Excerpt> excerpts;
  for (const Step* step : steps) {
    const bool is_ambiguous = std::any_of(steps.begin(), steps.end(), [step](const Step* other) {
      return other->text == step->text && (other->sql != step->sql || other->arguments != step->arguments);
    });
    excerpts.push_back(excerpt_of(
        *step, is_ambiguous ? plain(step->sql) + escaped_bytes(step->arguments) : plain(step->text), columns));
  }
  std::vector<std::string> shown = distinct_excerpts(excerpts);
  RequestTexts texts;
  for (std::size_t i = 0; i < steps.size(); ++i) texts[steps[i]] = std::move(shown[i]);
  return texts;
}

std::string escaped_bytes(std::string_view bytes) {
  std::string text;
  for (const char byte : bytes)
    text +=
        byte >= ' ' && byte <= '~' ? std::string(1, byte) : fmt::format("\\x{:02x}", static_cast<unsigned char>(byte));
  return text;
}

std::string source_line(const std::string& place, std::size_t columns) {
  const std::size_t colon = place.rfind(':');
  if (colon == std::string::npos) return "";
  std::ifstream file(place.substr(0, colon));
  std::string line;
  for (long number = std::strtol(place.c_str() + colon + 1, nullptr, 10); number > 0; --number)
    if (!std::getline(file, line)) return "";
  return shortened(boost::trim_copy(plain(line)), columns);
}

std::string printable(std::string_view text) {
  std::string result;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string_view rest = text.substr(i);
    const auto byte = [rest](std::size_t at) { return at < rest.size() ? static_cast<unsigned char>(rest[at]) : 0; };
    if (rest.starts_with("\x1b["))
      i += std::min(rest.find_first_not_of("0123456789;:?", 2), rest.size());
    else if (byte(0) == 0xc2 && byte(1) >= 0x80 && byte(1) < 0xa0)
      ++i;
    else
      result += byte(0) == '\n' || (byte(0) >= ' ' && byte(0) != 0x7f) ? rest[0] : ' ';
  }
  return result;
}

std::string headline_of(const Test& test, const RunRecord& run) {
  std::vector<std::string> faults;
  for (const Fault& fault : run.schedule.faults)
    if (fault.kind != Fault::Kind::delay) faults.emplace_back(fault_nouns.at(static_cast<std::size_t>(fault.kind)));
  const Failure& failure = *run.failure;
  const std::string cause = faults.empty() ? "without any fault" : "after " + in_a_row(faults);
  const std::string who =
      failure.process < test.processes.size() ? test.processes[failure.process].name : "The final check";
  if (failure.kind == Failure::Kind::obligation) return fmt::format("{}, {}", failure.message, cause);
  if (failure.kind == Failure::Kind::stuck)
    return fmt::format("{} does not end within the timeout of {}, {}", who, length_text(test.timeout), cause);
  return fmt::format("{} fails {}: {}", who, cause, shortened(plain(failure.message), 200));
}

std::vector<Sentence> schedule_sentences(const Test& test, const RunRecord& run, const RequestTexts& texts) {
  std::multimap<Duration, Sentence> timed;
  for (std::size_t i = 0; i < test.processes.size(); ++i)
    if (const Duration start = run.schedule.starts[i]; start > 0ns)
      timed.emplace(start, Sentence{fmt::format("{} starts at {}.", test.processes[i].name, length_text(start))});
  for (std::size_t i = 0; i < run.strikes.size(); ++i) {
    const Visit& visit = run.visits[run.strikes[i]];
    const Step* step = visit.step == none ? nullptr : &run.steps[visit.step];
    const std::string request = step == nullptr        ? ""
                                : texts.contains(step) ? texts.at(step)
                                                       : request_text(*step, plain(step->text), 48);
    timed.emplace(visit.at, Sentence{fault_sentence(test, run.schedule.faults[i], request) + '.', visit.place});
  }
  std::vector<Sentence> sentences;
  for (auto& entry : timed) sentences.push_back(std::move(entry.second));
  if (sentences.empty()) sentences.push_back({"All processes start together, and nothing is late."});
  if (run.schedule.seed != test.seed)
    sentences.push_back({fmt::format("The random numbers are those of seed {}.", run.schedule.seed)});
  return sentences;
}

ToldStep told_step(const Test& test, const RunRecord& run, const Step& step) {
  ToldStep one{&step, time_text(step.at),
               step.process == none                    ? "Redis"
               : step.process == test.processes.size() ? "check"
                                                       : test.processes[step.process].name,
               plain(step.text)};
  if (step.kind == Step::Kind::expiry) one.what = abbreviated(step.accesses[0].key, 40) + " expires";
  if (step.kind == Step::Kind::fault) {
    const auto kind =
        static_cast<std::size_t>(std::find(kind_names.begin(), kind_names.end(), step.name) - kind_names.begin());
    one.what = fault_verbs.at(kind);
    if (step.name == name_of(Fault::Kind::data_loss))
      one.who = "Redis";
    else
      one.place = run.visits[run.strikes[step.nth]].place;
  }
  if (step.answered > step.at) one.reply = " waits until " + time_text(step.answered);
  if (!step.reply.empty()) one.reply += " -> " + step.reply;
  return one;
}

std::vector<ToldStep> told_steps(const Test& test, const RunRecord& run) {
  using enum Step::Kind;
  const PartialOrder order = partial_order_of(test, run);
  std::vector<ToldStep> told;
  std::map<std::tuple<std::size_t, std::string, std::string>, std::size_t> last_told;  // by process, place and name
  const std::multimap<std::size_t, ToldStep> remarks = remarks_of(test, run);
  std::set<const Step*> begun;
  for (std::size_t position = 0; position < run.order.size(); ++position) {
    for (auto [remark, end] = remarks.equal_range(position); remark != end; ++remark) {
      told.push_back(remark->second);
      begun.insert(remark->second.step);
    }
    const std::size_t index = run.order[position];
    const Step& step = run.steps[index];
    const bool is_check = step.process == test.processes.size();
    if (step.kind == handshake || step.reply.starts_with("-NOSCRIPT") ||
        ((is_check || step.at > run.end) && step.kind != failure))
      continue;
    const std::tuple sort(step.process, step.place, step.name);
    if (order.is_repeat[index] && !begun.contains(&step) && last_told.contains(sort)) {
      ++told[last_told[sort]].repeats;
      continue;
    }
    ToldStep one = told_step(test, run, step);
    if (step.kind == fault && one.what.empty()) continue;
    if (begun.contains(&step)) one.what += step.kind == effect && step.reply.empty() ? " takes effect" : " arrives";
    last_told[sort] = told.size();
    told.push_back(std::move(one));
  }
  return told;
}

}  // namespace lockstep::application
