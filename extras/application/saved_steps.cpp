// The steps of a failed run for its file, from which lab/real_run/test_run.cpp makes a trace.
#include <fmt/format.h>

#include <algorithm>

#include "extras/application/narration.hpp"
#include "extras/application/saved_failure.hpp"
#include "lab/report/console.hpp"
#include "lab/report/table.hpp"
#include "sim/kernel/phrases.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::application {
namespace {

/// So that the file, with its indentation, stays within the limit for JSON files.
constexpr std::size_t saved_steps_bytes_max = 300'000;

class StepSaver {
 public:
  StepSaver(const Test& test, const SeenLocks& locks, const RunRecord& run) : test_(test), locks_(locks), run_(run) {
    for (const ProcessSpec& process : test.processes) processes_.push_back(process.name);
    if (run.failure->process >= test.processes.size()) processes_.emplace_back("final check");
  }

  Json save() {
    Json schedule = Json::array(), steps = Json::array();
    for (const Sentence& sentence : schedule_sentences(test_, run_)) schedule.push_back(sentence.text);
    std::size_t bytes = 0, left_out = 0;
    for (const ToldStep& told : told_steps(test_, run_)) {
      if (bytes > saved_steps_bytes_max) {
        ++left_out;
      } else if (Json step = step_of(told); !step.is_null()) {
        bytes += compact_text(step).size();
        steps.push_back(std::move(step));
      }
    }
    if (left_out > 0)
      schedule.push_back(fmt::format("The run is too long to show: its last {} steps are left out.", left_out));
    const Failure& failed = *run_.failure;
    steps.push_back({{"kind", "failure"},
                     {"at_ns", run_.end.count()},
                     {"process", std::min(failed.process, processes_.size() - 1) + 1},
                     {"text", failed.kind == Failure::Kind::stuck ? "has not ended"
                                                                  : "fails: " + shortened(plain(failed.message), 200)},
                     {"source", source_at(failed.place)}});
    return {{"headline", headline_of(test_, run_)},
            {"schedule", schedule},
            {"traceback", failed.traceback.substr(0, 20'000)},
            {"processes", processes_},
            {"servers", servers_},
            {"steps", steps}};
  }

 private:
  using enum Step::Kind;

  std::string source_at(const std::string& place) {
    const auto [known, is_new] = sources_.try_emplace(place, place);
    if (const std::string line = is_new ? source_line(place) : ""; !line.empty()) known->second += ": " + line;
    return known->second;
  }

  /// Servers are numbered after the processes.
  std::size_t server(const std::string& name) {
    auto known = std::find(servers_.begin(), servers_.end(), name);
    if (known == servers_.end()) known = servers_.insert(known, name);
    return processes_.size() + static_cast<std::size_t>(known - servers_.begin()) + 1;
  }

  /// Null: a trace shows it anyway, or has no use for it.
  Json step_of(const ToldStep& told) {
    const Step& step = *told.step;
    if (step.kind == failure || (told.is_remark && step.at != never)) return {};
    Json out = {
        {"kind", "remark"}, {"at_ns", (told.is_remark ? step.sent : step.at).count()}, {"process", step.process + 1}};
    if (!told.place.empty()) out["source"] = source_at(told.place);
    if (told.is_remark || step.kind == exit) {
      out["text"] = told.what;
    } else if (step.is_request()) {
      add_request(told, out);
    } else if (step.kind == continuation) {
      out["process"] = server("PostgreSQL");
      out["text"] =
          fmt::format("(for {}): {}{}{}", told.who, told.what, step.reply.empty() ? "" : " \u2192 ", plain(step.reply));
    } else if (step.kind == expiry) {
      out.update({{"process", server("Redis")}, {"text", "expires " + abbreviated(step.accesses[0].key, 200)}});
      if (locks_.contains(step.accesses[0].key))
        out.update({{"kind", "expiry"}, {"key", abbreviated(step.accesses[0].key, 200)}});
    } else if (step.kind == fault) {
      const Fault::Kind kind = run_.schedule.faults[step.nth].kind;
      out["kind"] = name_of(kind);
      if (kind == Fault::Kind::crash) crashed_.insert(step.process);
      if (kind == Fault::Kind::data_loss) out["process"] = server("Redis");
      if (kind == Fault::Kind::disconnect) out.update({{"kind", "fault"}, {"text", "loses its connection"}});
    } else if (step.kind == resume || crashed_.erase(step.process) > 0) {
      out["kind"] = step.kind == resume ? "resume" : "restart";
    } else {
      return {};
    }
    return out;
  }

  void add_request(const ToldStep& told, Json& out) {
    const Step& step = *told.step;
    out.update({{"kind", step.kind == command     ? "command"
                         : step.kind == statement ? "statement"
                                                  : "call"},
                {"server", server(step.kind == command     ? "Redis"
                                  : step.kind == statement ? "PostgreSQL"
                                                           : step.name)},
                {"sent_ns", step.sent.count()},
                {"text", request_text(step, plain(step.text), 130)},
                {"reply", shortened(plain(step.reply), 80) +
                              (told.repeats > 0 ? " (and " + counted(told.repeats, "repeat") + ")" : "")}});
    if (step.answered > step.at) out["replied_ns"] = step.answered.count();
    if (const Duration returns = return_of(step); returns != never) out["returns_ns"] = returns.count();
    for (const Access& access : step.accesses) {
      if (!access.writes) continue;
      out["writes"] = true;
      if (!locks_.contains(access.key) || (!access.existed && !access.exists)) continue;
      Json change = {{"key", abbreviated(access.key, 200)},
                     {"change", !access.exists         ? "delete"
                                : !access.existed      ? "set"
                                : access.changes_value ? "overwrite"
                                                       : "renew"}};
      if (access.exists && access.deadline < 24h * 365 * 50) change["expires_ns"] = access.deadline.count();
      out["locks"].push_back(std::move(change));
    }
  }

  /// When its reply reaches the process; never, if that has crashed or lost its connection by then.
  Duration return_of(const Step& request) const {
    const auto index = static_cast<std::size_t>(&request - run_.steps.data());
    Duration at = std::max(request.at, request.answered);
    for (std::size_t i = index + 1; request.kind == statement && i < run_.steps.size(); ++i)
      if (const Step& part = run_.steps[i]; part.kind == continuation && part.request == index && !part.place.empty())
        at = std::max(at, part.at);
    at += latency;
    for (std::size_t i = 0; i < run_.strikes.size(); ++i) {
      const Fault& struck = run_.schedule.faults[i];
      const Visit& visit = run_.visits[run_.strikes[i]];
      if (struck.kind == Fault::Kind::slow_effect && visit.step == index && struck.point.side == Point::Side::during)
        at += struck.length;
      if (struck.kind == Fault::Kind::disconnect && visit.step == index) return never;
      if (struck.kind == Fault::Kind::crash && struck.point.process == request.process && request.sent <= visit.at &&
          visit.at < at)
        return never;
    }
    return at;
  }

  const Test& test_;
  const SeenLocks& locks_;
  const RunRecord& run_;
  std::vector<std::string> processes_, servers_;
  std::map<std::string, std::string> sources_;  // by place
  std::set<std::size_t> crashed_;
};

}  // namespace

Json saved_steps(const Test& test, const SeenLocks& locks, const RunRecord& run) {
  return StepSaver(test, locks, run).save();
}

}  // namespace lockstep::application
