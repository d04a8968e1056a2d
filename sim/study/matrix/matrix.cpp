#include "sim/study/matrix/matrix.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <map>
#include <stdexcept>

#include "sim/kernel/assert.hpp"
#include "sim/check/conclusion.hpp"
#include "sim/report/table.hpp"
#include "sim/service/list/services.hpp"
#include "sim/service/list/words.hpp"
#include "sim/story/format/reader.hpp"
#include "sim/story/run.hpp"
#include "sim/study/batch.hpp"

namespace lockstep::matrix {
namespace {

constexpr TroubleWords rows[] = {
    {Trouble::none, "calm", "", "no fault"},
    {Trouble::holder_crash, "holder-crash", "crash", "the holder crashes and does not restart"},
    {Trouble::holder_pause, "holder-pause", "pause", "the holder pauses for ten minutes"},
    {Trouble::pause_before, "pause-before", "late grant", "the client pauses while its grant is in flight"},
    {Trouble::server_clock, "server-clock", "server clock", "the wall clock of a server jumps forward by an hour"},
    {Trouble::client_clock, "client-clock", "client clock", "the wall clock of another client is an hour ahead"},
    {Trouble::server_restart, "server-restart", "re- start", "a server restarts with only its persisted data"},
    {Trouble::failover, "failover", "fail- over", "the server that has the lock is partitioned from the others, "
                                                  "then crashes"},
    {Trouble::late_release, "late-release", "late release", "the holder's release is delayed by ten minutes"},
};

const Setup* setup_for(const Algorithm& lock, Servers wanted) {
  for (const Setup& setup : service_named(lock.service).setups)
    if (setup.servers == wanted) return &setup;
  return nullptr;
}

constexpr const char* worker = "worker";

Json when_granted() { return {{"client", worker}, {"acquired", "job"}}; }

/// The request whose answer gives the worker the lock, as a run without faults shows it: the one that it heard of last.
Json granting_request(const Scenario& calm, bool asks_many) {
  const Run once = run(calm);
  const Trace& trace = once.trace;
  Operation answered = no_operation;
  std::map<Operation, int> sent;
  for (const Fact& fact : trace.facts()) {
    if (fact.kind == FactKind::message_sent && trace.name_of(fact.process) == worker) ++sent[fact.operation];
    if (fact.kind == FactKind::message_delivered && trace.name_of(fact.process) == worker) answered = fact.operation;
    if (fact.kind == FactKind::granted && trace.name_of(fact.process) == worker) break;
  }
  return {{"client", worker}, {"sends", name_of(answered)}, {"nth", asks_many ? 1 : sent[answered]}};
}

Json faults_of(Trouble trouble, const Setup& setup, const Json& scenario, const Json& granting) {
  Json all_servers = Json::array();
  const Scenario read = *read_scenario_json(scenario, "matrix.json", "").scenario;
  for (const NodeSpec& node : read.nodes) all_servers.push_back(node.name);
  Json others = all_servers;
  others.erase(std::remove(others.begin(), others.end(), Json(setup.first)), others.end());
  switch (trouble) {
    case Trouble::holder_crash:
      return {{{"when", when_granted()}, {"after", "1s"}, {"crash", worker}}};
    case Trouble::holder_pause:
      return {{{"when", when_granted()}, {"after", "1s"}, {"stop", worker}, {"for", "10min"}}};
    case Trouble::pause_before:
      return {{{"when", granting}, {"stop", worker}, {"for", "10min"}}};
    case Trouble::server_clock:
      return {{{"when", when_granted()}, {"after", "1s"}, {"step_clock", setup.first}, {"by", "1h"}}};
    case Trouble::none:
    case Trouble::client_clock:
      return Json::array();
    case Trouble::server_restart:
      return {{{"when", when_granted()}, {"after", "1s"}, {"crash", setup.first}, {"for", "100ms"},
               {"data", setup.keeps_data ? "kept" : "lost"}}};
    case Trouble::failover:
      return {{{"at", "5s"}, {"partition", {{setup.first}, others}}, {"for", "10min"}},
              {{"at", "8s"}, {"crash", setup.first}}};
    case Trouble::late_release:
      return {{{"when", {{"client", worker}, {"releases", "job"}}}, {"stall", {{worker}, all_servers}}, {"one_way", true},
               {"for", "10min"}}};
  }
  return Json::array();
}

Json story_json(const Algorithm& lock, const Setup& setup, bool fenced) {
  Json algorithm = {{"name", lock.name}};
  if (lock.uses("ttl")) algorithm["ttl"] = "40s";
  if (lock.uses("retry_count")) algorithm["retry_count"] = "forever";
  if (lock.uses("retry_delay") && lock.defaults.retry_delay.expected() < 50ms) algorithm["retry_delay"] = "100ms";
  const bool is_shared = lock.others_max != nullptr;  // by readers, or by those who have permits: they write nothing
  const bool brings_tokens = fenced && (lock.has_tokens || lock.uses("fencing"));
  if (brings_tokens && !lock.has_tokens) algorithm["fencing"] = true;
  const auto steps = [&](const char* length) {
    Json job = Json::array({{{"acquire", "job"}}});
    if (brings_tokens) job.push_back({{"raise_fence", "data"}});
    if (!is_shared) job.push_back({{"read", "data"}});
    job.push_back({{"work", length}});
    if (!is_shared) job.push_back({{"write", "data"}});
    job.push_back({{"release", "job"}});
    return job;
  };
  Json turns = steps("3s");
  turns.push_back({{"sleep", "1s"}});
  const auto other = [&](const char* starts) { 
    Json client = {{"starts", starts}, {"if_server_dies", "fails"}, {"does", {{{"loop", turns}}}}};
    if (!lock.excluded_by.empty()) client["algorithm"] = {{"name", lock.excluded_by}, {"ttl", "40s"}};
    return client;
  };
  Json json = {{"title", fmt::format("Fault matrix: {}", lock.name)},
               {"question", "Which checks are violated?"},
               {"seed", 1},
               {"duration", "30min"},
               {"network", {{"one_way_delay", "1ms"}}},
               {"algorithm", algorithm},
               {"storage", {{"name", "data"}, {"checks_fencing_token", brings_tokens}}},
               {"clients", {{worker, {{"starts", "6s"}, {"if_server_dies", "fails"}, {"does", steps("30s")}}}, {"other", other("7s")}, {"third", other("25s")}}},
               {"bounds", {{"stuck_lock", "15min"}, {"starvation", "1h"}}}};
  json.merge_patch(Json::parse(setup.scenario));
  json.merge_patch(Json::parse(setup.quick_failover));
  return json;
}

Harm harm_of(const Scenario& story) {
  const Run once = run(story);
  Harm worst = Harm::none;
  for (const Violation& violation : once.violations) {
    Harm harm = Harm::none;
    if (is_about_data(violation.check))
      harm = Harm::data;
    else if (violation.check == Check::mutual_exclusion || violation.check == Check::lease_overlap)
      harm = Harm::both;
    else if (violation.check == Check::foreign_release)
      harm = Harm::touched;
    else if (violation.check == Check::stuck_lock || violation.check == Check::starvation || violation.check == Check::deadlock)
      harm = Harm::nobody;
    worst = std::max(worst, harm);
  }
  return worst;
}

}  // namespace

std::span<const TroubleWords> troubles() { return rows; }

std::string_view word_of(Harm harm) {
  constexpr std::string_view words[] = {"-", "stuck", "other", "two", "DATA", ""};
  return words[static_cast<std::size_t>(harm)];
}

std::optional<Scenario> story_of(const Algorithm& lock, Trouble trouble, bool fenced, bool watches) {
  const Servers wanted = lock.majority ? Servers::five : trouble == Trouble::failover ? Servers::replica : Servers::one;
  const Setup* setup = setup_for(lock, wanted);
  if (setup == nullptr || (trouble == Trouble::failover && lock.majority)) return std::nullopt;
  Json json = story_json(lock, *setup, fenced);
  if (watches && lock.loss_signal != LossSignal::never)
    for (Json& client : json["clients"]) client["on_refused_renewal"] = "leave";
  if (trouble == Trouble::client_clock) json["clients"]["other"]["wall_clock"] = {{"offset", "1h"}};
  Json granting;
  if (trouble == Trouble::pause_before)
    granting = granting_request(*read_scenario_json(json, "matrix.json", "").scenario, lock.majority);
  json["faults"] = faults_of(trouble, *setup, json, granting);
  ReadResult read = read_scenario_json(json, "matrix.json", "");
  if (!read.scenario) throw std::logic_error(format_problems("generated scenario", read.problems));
  return std::move(*read.scenario);
}

std::optional<std::vector<Cell>> run_all(const std::vector<const Algorithm*>& locks, const MatrixOptions& options) {
  std::vector<Cell> cells;
  for (const Algorithm* lock : locks)
    for (const TroubleWords& row : rows) cells.push_back({std::string(lock->name), row.trouble});
  const std::vector<Cell> tasks = cells;
  const BatchEnd end = run_batch<Harm>(
      cells.size(), options.jobs,
      [tasks, fenced = options.fenced, watches = options.watches](std::size_t i) {
        const std::optional<Scenario> story =
            story_of(*find_algorithm(tasks[i].lock), tasks[i].trouble, fenced, watches);
        return story ? harm_of(*story) : Harm::absent;
      },
      [&cells](std::size_t i, Harm&& harm) { cells[i].harm = harm; },
      {.progress = [&](std::size_t done) { options.progress(done, cells.size()); }, .is_interrupted = options.is_interrupted});
  if (end == BatchEnd::interrupted) return std::nullopt;
  return cells;
}

std::string table_text(const std::vector<Cell>& cells, bool markdown) {
  constexpr std::size_t columns = std::size(rows);
  const auto name_of = [&](std::size_t i) {
    const std::string name = markdown ? '`' + cells[i].lock + '`' : cells[i].lock;
    return cells[i].harm == Harm::none ? name : name + (markdown ? " \\*" : " *");
  };
  if (markdown) {
    std::string text = "| lock |", line = "| --- |";
    for (const TroubleWords& row : rows) {
      if (row.heading.empty()) continue;
      text += fmt::format(" {} |", row.name);
      line += " --- |";
    }
    text += "\n" + line + "\n";
    for (std::size_t i = 0; i < cells.size(); i += columns) {
      text += "| " + name_of(i) + " |";
      for (std::size_t k = 1; k < columns; ++k) text += fmt::format(" {} |", word_of(cells[i + k].harm));
      text += "\n";
    }
    return text;
  }
  std::size_t width = 0;
  for (std::size_t i = 0; i < cells.size(); i += columns) width = std::max(width, name_of(i).size());
  std::vector<std::string> first = {""}, second = {"lock"};
  std::vector<Column> layout = {{"", width}};
  for (const TroubleWords& row : rows) {
    if (row.heading.empty()) continue;
    const std::size_t gap = row.heading.find(' ');
    first.emplace_back(gap == std::string_view::npos ? "" : row.heading.substr(0, gap));
    second.emplace_back(gap == std::string_view::npos ? row.heading : row.heading.substr(gap + 1));
    layout.push_back({"", std::max({first.back().size(), second.back().size(), std::size_t{5}})});
  }
  const Table table(layout);
  std::string text = table.row(first) + "\n" + table.row(second) + "\n";
  for (std::size_t i = 0; i < cells.size(); i += columns) {
    std::vector<std::string> row = {name_of(i)};
    for (std::size_t k = 1; k < columns; ++k) row.emplace_back(word_of(cells[i + k].harm));
    text += table.row(row) + "\n";
  }
  return text;
}

}  // namespace lockstep::matrix
