#include "algorithms/registry.hpp"

#include <algorithm>
#include <utility>

#include "algorithms/lists.hpp"

namespace lockstep {
namespace {

/// Fills in what follows from the options.
std::vector<Algorithm> described(std::vector<Algorithm> list) {
  for (Algorithm& algorithm : list) {
    std::vector<std::string_view> named;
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
  }
  return list;
}

const std::vector<Algorithm>& all() {
  static const std::vector<Algorithm> list = [] {
    std::vector<Algorithm> together;
    for (const auto locks : {redis::locks, etcd::locks, kubernetes::locks, zookeeper::locks, consul::locks, chubby::locks,
                             wlock::locks, sql::locks, redisson::locks, redlock_clients::locks, redis_libraries::locks,
                             schedulers::locks})
      for (Algorithm& lock : locks()) together.push_back(std::move(lock));
    return described(std::move(together));
  }();
  return list;
}

}  // namespace

bool Algorithm::uses(std::string_view option) const {
  return std::find(options.begin(), options.end(), option) != options.end();
}

std::span<const Algorithm> algorithms() { return all(); }

const Algorithm* find_algorithm(std::string_view name) {
  for (const Algorithm& algorithm : all())
    if (algorithm.name == name) return &algorithm;
  return nullptr;
}

}  // namespace lockstep
