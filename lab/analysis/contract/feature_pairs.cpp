#include "lab/analysis/contract/feature_pairs.hpp"

#include <algorithm>

namespace lockstep::analysis {
namespace {

/// Those that keep state in the client come first: that is what two features can share by mistake.
constexpr std::array paired_features = {feature::long_work, feature::several_locks, nested_acquire,
                                        feature::timeout,   feature::readers,       feature::repeats,
                                        feature::overlap,   feature::three_clients, feature::even_nodes};

/// Two clients compete for one lock. Each feature changes that in one place, so any two combine.
class PairWriter {
 public:
  PairWriter(const Contract& contract, std::string_view first, std::string_view second)
      : contract_(contract), pair_{{first, second}} {}

  FeaturePair write() {
    const bool reads = contract_.shared && (has(feature::readers) || has(feature::overlap));
    const int rounds = has(feature::repeats) || has(feature::overlap) ? 2 : 1;
    pair_.clients.emplace_back();
    for (int round = 0; round < rounds; ++round) add_holder(reads);
    if (reads || has(feature::overlap)) {
      pair_.clients.emplace_back();
      add_time(StepKind::sleep, 15);
      add_holder(reads);
    }
    for (int rival = 0; rival < (has(feature::three_clients) ? 2 : 1); ++rival) {
      pair_.clients.emplace_back();
      for (int round = 0; round < rounds; ++round) add_rival();
    }
    pair_.duration = std::chrono::ceil<std::chrono::seconds>(pair_.duration + contract_.ttl);
    return std::move(pair_);
  }

 private:
  bool has(std::string_view feature) const { return pair_.features[0] == feature || pair_.features[1] == feature; }
  Duration share(int percent) const { return std::max<Duration>(contract_.ttl * percent / 100, 1ms); }
  Step& add(StepKind kind, const std::string& suffix = "") {
    return pair_.clients.back().emplace_back(Step{.kind = kind, .name = contract_.lock_name + suffix});
  }
  void add_time(StepKind kind, int percent) {
    pair_.clients.back().push_back({.kind = kind, .duration = Distribution::constant(share(percent))});
    pair_.duration += share(percent);
  }

  /// Its work comes after whatever it has acquired and released inside.
  void add_holder(bool reads) {
    add(StepKind::acquire).shared = reads;
    for (const std::string suffix : {"3", ""}) {
      if (!has(suffix.empty() ? nested_acquire : feature::several_locks)) continue;
      add(StepKind::acquire, suffix).shared = reads;
      add_time(StepKind::work, 5);
      add(StepKind::release, suffix);
    }
    add_time(StepKind::work, has(feature::long_work) ? 250 : 40);
    add(StepKind::release);
  }

  /// It has a lock of its own while it tries and waits for the common one.
  void add_rival() {
    const std::string own = std::to_string(2 * pair_.clients.size());
    if (has(feature::several_locks)) add(StepKind::acquire, own);
    if (has(feature::timeout)) {
      std::vector<Step> attempt = job(contract_, share(5));
      attempt.front().within = share(15);
      attempt.front().if_refused = IfRefused::next_round;
      pair_.clients.back().push_back({.kind = StepKind::loop, .times = 1, .body = std::move(attempt)});
    }
    add(StepKind::acquire);
    add_time(StepKind::work, has(feature::long_work) ? 120 : 10);
    add(StepKind::release);
    if (has(feature::several_locks)) add(StepKind::release, own);
  }

  const Contract& contract_;
  FeaturePair pair_;
};

}  // namespace

std::vector<FeaturePair> feature_pairs(const Contract& contract, const std::function<bool(std::string_view)>& fits) {
  std::vector<FeaturePair> pairs;
  for (const auto* second = paired_features.data(); second != paired_features.data() + paired_features.size(); ++second)
    for (const auto* first = paired_features.data(); first != second; ++first)
      if (fits(*first) && fits(*second)) pairs.push_back(PairWriter(contract, *first, *second).write());
  return pairs;
}

}  // namespace lockstep::analysis
