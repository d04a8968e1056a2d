#include "sim/application/narration.hpp"

#include <algorithm>
#include <boost/algorithm/string/erase.hpp>
#include <boost/algorithm/string/trim.hpp>
#include <fstream>

#include "sim/application/races.hpp"
#include "sim/input/units.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/report/table.hpp"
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
      return fmt::format("{} arrives {} late", own, length);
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

}  // namespace

std::string length_text(Duration length) {
  std::string text = format_duration(length);
  return text.insert(text.find_first_not_of("0123456789."), " ");
}

std::string source_line(const std::string& place) {
  const std::size_t colon = place.rfind(':');
  if (colon == std::string::npos) return "";
  std::ifstream file(place.substr(0, colon));
  std::string line;
  for (long number = std::strtol(place.c_str() + colon + 1, nullptr, 10); number > 0; --number)
    if (!std::getline(file, line)) return "";
  return shortened(boost::trim_copy(plain(line)), 100);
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

std::vector<Sentence> schedule_sentences(const Test& test, const RunRecord& run) {
  std::multimap<Duration, Sentence> timed;
  for (std::size_t i = 0; i < test.processes.size(); ++i)
    if (const Duration start = run.schedule.starts[i]; start > 0ns)
      timed.emplace(start, Sentence{fmt::format("{} starts at {}.", test.processes[i].name, length_text(start))});
  for (std::size_t i = 0; i < run.strikes.size(); ++i) {
    const Visit& visit = run.visits[run.strikes[i]];
    const std::string request = visit.step == none ? "" : shortened(plain(run.steps[visit.step].text), 48);
    timed.emplace(visit.at, Sentence{fault_sentence(test, run.schedule.faults[i], request) + '.', visit.place});
  }
  std::vector<Sentence> sentences;
  for (auto& entry : timed) sentences.push_back(std::move(entry.second));
  if (sentences.empty()) sentences.push_back({"All processes start together, and nothing is late."});
  if (run.schedule.seed != test.seed)
    sentences.push_back({fmt::format("The random numbers are those of seed {}.", run.schedule.seed)});
  return sentences;
}

std::vector<ToldStep> told_steps(const Test& test, const RunRecord& run) {
  using enum Step::Kind;
  const PartialOrder order = partial_order_of(test, run);
  std::vector<ToldStep> told;
  std::map<std::size_t, std::size_t> last_told;
  for (const std::size_t index : run.order) {
    const Step& step = run.steps[index];
    const bool is_check = step.process == test.processes.size();
    if (step.kind == handshake || step.reply.starts_with("-NOSCRIPT") ||
        ((is_check || step.at > run.end) && step.kind != failure))
      continue;
    if (order.is_repeat[index]) {
      ++told[last_told.at(step.process)].repeats;
      continue;
    }
    ToldStep one{&step, fmt::format("{}.{:04} s", step.at / 1s, step.at % 1s / 100us),
                 step.process == none ? "Redis"
                 : is_check           ? "check"
                                      : test.processes[step.process].name,
                 plain(step.text)};
    if (step.kind == expiry) one.what = abbreviated(step.accesses[0].key, 40) + " expires";
    if (step.kind == fault) {
      const Fault::Kind kind = run.schedule.faults[step.nth].kind;
      one.what = fault_verbs.at(static_cast<std::size_t>(kind));
      if (kind == Fault::Kind::data_loss) one.who = "Redis";
      if (one.what.empty()) continue;
    }
    if (!step.reply.empty())
      one.what += " -> " + boost::erase_all_copy(step.reply.substr(step.reply[0] == '+' ? 1 : 0), "(integer) ");
    last_told[step.process] = told.size();
    told.push_back(std::move(one));
  }
  return told;
}

}  // namespace lockstep::application
