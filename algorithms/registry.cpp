#include "algorithms/registry.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "algorithms/lists.hpp"

namespace lockstep {
namespace {

/// Fills in what follows from the options.
Algorithm described(Algorithm algorithm) {
  std::vector<std::string_view> named;
  algorithm.rows.clear();
  // A lock that blocks waits in one attempt, and one that retries by itself has its library's delays.
  if (algorithm.uses("retry_delay") && !algorithm.retries_itself && algorithm.blocks != &always_blocks)
    algorithm.options.emplace_back("backoff");
  // To a user's lock, "wait" only says what its own code does.
  if (algorithm.uses("wait") && !algorithm.terms_are_declared) algorithm.options.emplace_back("waitaof");
  for (const Setting& row : lock_settings.rows) {
    const ObjectSettings* own = row.type == ValueType::own ? algorithm.defaults.own.settings() : nullptr;
    if (own == nullptr && !algorithm.uses(row.name)) continue;
    algorithm.rows.push_back(row);
    if (own == nullptr) {
      named.push_back(row.name);
    } else {
      for (const Setting& own_row : own->rows) named.push_back(own_row.name);
    }
  }
  if (algorithm.uses("place")) named.push_back("place");  // which the lock service describes
  algorithm.options = std::move(named);
  if (algorithm.loss_signal_name.empty() && !algorithm.uses("extension")) algorithm.loss_signal = LossSignal::never;
  algorithm.settings = lock_settings;
  algorithm.settings.rows = algorithm.rows;
  return algorithm;
}

struct Registry {
  Registry() {
    for (const auto locks : {redis::locks, etcd::locks, kubernetes::locks, zookeeper::locks, consul::locks, chubby::locks,
                             wlock::locks, sql::locks, redisson::locks, redlock_clients::locks, redis_libraries::locks,
                             schedulers::locks})
      for (Algorithm& lock : locks()) listed.push_back(described(std::move(lock)));
    for (Algorithm& row : user::locks()) unlisted.push_back(described(std::move(row)));
    built_in = listed.size();
    listed.reserve(built_in + registered_algorithms_max);  // pointers to rows stay valid
  }
  std::span<Algorithm> registered() { return std::span(listed).subspan(built_in); }

  std::vector<Algorithm> listed;
  std::vector<Algorithm> unlisted;  // user/user_locks.hpp
  std::size_t built_in = 0;
  std::set<std::string> texts;  // of the registered ones
};
static_assert(std::is_nothrow_move_constructible_v<Algorithm>, "a copy's settings would point to the original's rows");

Registry& registry() {
  static Registry only;
  return only;
}

Algorithm* find_in(std::span<Algorithm> list, std::string_view name) {
  for (Algorithm& algorithm : list)
    if (algorithm.name == name) return &algorithm;
  return nullptr;
}

}  // namespace

bool Algorithm::uses(std::string_view option) const {
  return std::find(options.begin(), options.end(), option) != options.end();
}

std::span<const Algorithm> algorithms() { return registry().listed; }

const Algorithm* find_algorithm(std::string_view name) {
  const Algorithm* listed = find_in(registry().listed, name);
  return listed != nullptr ? listed : find_in(registry().unlisted, name);
}

const Algorithm* find_registered_algorithm(std::string_view name) { return find_in(registry().registered(), name); }

const Algorithm* register_algorithm(Algorithm algorithm) {
  Registry& all = registry();
  Algorithm* row = find_in(all.registered(), algorithm.name);
  if (row == nullptr) {
    if (find_algorithm(algorithm.name) != nullptr || all.registered().size() == registered_algorithms_max) return nullptr;
    row = &all.listed.emplace_back();
  }
  for (std::string_view* text : {&algorithm.name, &algorithm.summary, &algorithm.source, &algorithm.service,
                                 &algorithm.excluded_by, &algorithm.version, &algorithm.loss_signal_name})
    *text = *all.texts.emplace(*text).first;
  *row = described(std::move(algorithm));
  return row;
}

}  // namespace lockstep
