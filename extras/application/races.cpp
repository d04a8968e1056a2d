#include "extras/application/races.hpp"

#include <algorithm>
#include <bitset>
#include <memory>
#include <utility>

#include "sim/kernel/random.hpp"

namespace lockstep::application {
namespace {

std::uint64_t combined(std::uint64_t one, std::uint64_t other) { return random::mix(random::mix(one + 1) ^ other); }

/// A poll may name the present time, as in '2023-11-14 22:13:20.5'.
std::uint64_t hash_without_times(std::string sql) {
  for (std::size_t at = 0; (at = sql.find(':', at)) != std::string::npos; ++at)
    sql.erase(at + 1, sql.find_first_not_of("0123456789.", at + 1) - at - 1);
  return random::hash(sql);
}

class Orderer {
 public:
  Orderer(const Test& test, const RunRecord& run)
      : test_(test), run_(run), nodes_(run.steps.size()), polls_(test.processes.size() + 1) {
    result_.is_repeat.resize(run.steps.size());
    result_.prefix.resize(run.steps.size());
    for (const Step& step : run.steps)
      for (const Access& access : step.accesses) keys_[access.key];
  }

  PartialOrder take() {
    for (const std::size_t index : run_.order) {
      const Step& step = run_.steps[index];
      if (step.process == test_.processes.size() || step.kind == Step::Kind::resume) continue;
      result_.is_whole = ordered_ < ordered_steps_max;
      if (!result_.is_whole) break;
      add(index);
    }
    for (Race& race : result_.races) race.order += faults_, race.reversed += faults_;
    return std::move(result_);
  }

 private:
  using Ancestors = std::bitset<ordered_steps_max>;
  struct Node {
    std::size_t number = 0;
    std::uint64_t intent = 0, hash = 0;  // without and with what it saw
    std::shared_ptr<const Ancestors> ancestors;
  };
  struct Poll {
    int count = 0;
    Duration last = -1ns;
    std::set<std::int64_t> threads;
  };
  struct Key {
    std::uint64_t version = 0;
    std::size_t writer = none;
    std::vector<std::size_t> readers;
  };

  std::size_t actor_of(std::size_t step) const { return std::min(run_.steps[step].process, test_.processes.size()); }

  std::vector<Access> accesses_of(const Step& step) const {
    std::vector<Access> all = step.accesses;
    if (std::erase_if(all, [](const Access& access) { return access.key == every_key; }) > 0)
      for (const auto& entry : keys_) all.push_back({entry.first});
    if (std::erase_if(all, [](const Access& access) { return access.key == every_sql_key; }) > 0)
      for (const auto& entry : keys_)
        if (entry.first.starts_with(sql_key(""))) all.push_back({entry.first});
    return all;
  }

  bool repeats(std::size_t index, const std::vector<Access>& accesses, std::uint64_t seen) {
    const Step& step = run_.steps[index];
    std::map<std::uint64_t, Poll>& polls = polls_[actor_of(index)];
    if (step.kind == Step::Kind::handshake) return true;
    if ((!step.is_request() && (step.kind != Step::Kind::continuation || accesses.empty())) ||
        std::any_of(accesses.begin(), accesses.end(), std::mem_fn(&Access::changes_value))) {
      polls.clear();
      return false;
    }
    const bool tells_time = step.name.ends_with("TTL") || step.name == "TIME";
    std::uint64_t poll = combined(seen, random::hash_of_parts({step.place, step.name, tells_time ? "" : step.reply}));
    for (const Access& access : accesses) poll += random::hash(access.key);
    Poll& same = polls[poll + hash_without_times(step.sql)];
    // Requests that are under way together are no loop, nor are those of a few threads. An ORM often reads a row twice.
    const bool is_new_thread = same.threads.size() < 3 && same.threads.insert(step.thread).second;
    const bool follows = std::exchange(same.last, step.at) < step.sent;
    return ++same.count > (step.kind == Step::Kind::statement ? 2 : 1) && follows && !is_new_thread;
  }

  void add(std::size_t index) {
    const Step& step = run_.steps[index];
    const std::vector<Access> accesses = accesses_of(step);
    Node& node = nodes_[index];
    Ancestors ancestors;
    std::set<std::uint64_t> pasts;
    for (const std::size_t cause : step.causes)
      if (nodes_[cause].ancestors) {
        ancestors |= *(node.ancestors = nodes_[cause].ancestors);
        if (pasts.insert(nodes_[cause].hash).second) node.hash += nodes_[cause].hash;
      }
    std::uint64_t seen = 0;
    for (const Access& access : accesses) seen += keys_[access.key].version;
    if (repeats(index, accesses, seen)) {
      result_.is_repeat[index] = true;
      if (step.causes.size() > 1) node.ancestors = std::make_shared<Ancestors>(ancestors);
      return;
    }
    node.number = ordered_++;
    node.intent = combined(node.hash + (step.process == none ? seen : test_.processes[step.process].group),
                           random::hash_of_parts({step.place, step.name}));
    node.hash = combined(node.intent, seen);
    add_races(index, accesses, ancestors);
    node.ancestors = std::make_shared<Ancestors>(ancestors.set(node.number));
    for (const Access& access : accesses) {
      Key& key = keys_[access.key];
      if (access.writes)
        key = {access.changes_value ? node.hash : key.version, index, {}};
      else
        key.readers.push_back(index);
    }
    if (step.kind == Step::Kind::fault) faults_ += node.hash;
    if (step.at > run_.end || step.kind == Step::Kind::start) return;
    result_.prefix[index] = combined(result_.signature, node.intent);
    result_.signature += node.hash;
  }

  void add_races(std::size_t second, const std::vector<Access>& accesses, Ancestors& ancestors) {
    std::map<std::size_t, std::size_t, std::greater<>> conflicts;  // the latest first
    for (const Access& access : accesses) {
      const Key& key = keys_[access.key];
      if (key.writer != none) conflicts[nodes_[key.writer].number] = key.writer;
      if (access.writes)
        for (const std::size_t reader : key.readers) conflicts[nodes_[reader].number] = reader;
    }
    for (const auto& [number, first] : conflicts) {
      if (ancestors[number]) continue;
      ancestors |= *nodes_[first].ancestors;
      const auto sets_deadline = [&](const Access& access) {
        return access.key == accesses[0].key && access.deadline != access.deadline_before;
      };
      const std::vector<Access>& earlier = run_.steps[first].accesses;
      if (run_.steps[second].kind == Step::Kind::expiry && std::any_of(earlier.begin(), earlier.end(), sets_deadline))
        continue;
      const std::uint64_t one = nodes_[first].intent, other = nodes_[second].intent;
      // Two copies in one state may still differ in what has been done to them.
      const std::uint64_t turn = one == other && actor_of(first) < actor_of(second) ? 1 : 0;
      result_.races.push_back(
          {first, second, combined(one, other) + turn, combined(other, one) + (one == other ? 1 - turn : 0)});
    }
  }

  const Test& test_;
  const RunRecord& run_;
  PartialOrder result_;
  std::vector<Node> nodes_;
  std::map<std::string, Key> keys_;
  std::vector<std::map<std::uint64_t, Poll>> polls_;  // of each process, since its last write
  std::size_t ordered_ = 0;
  std::uint64_t faults_ = 0;
};

}  // namespace

PartialOrder partial_order_of(const Test& test, const RunRecord& run) { return Orderer(test, run).take(); }

}  // namespace lockstep::application
