#include "extras/choose/library_reader.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "algorithms/registry.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/unused_options.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"

namespace lockstep::choose {
namespace {

using Means = LibrarySetting::Means;

Option option_in(const JobSystem& system) {
  return {.lock = system.lock, .ttl = system.ttl, .library = system.library};
}

class Fitter {
 public:
  Fitter(JobSystem& system, std::vector<Problem>& problems)
      : system_(system), lock_(*find_algorithm(system.lock)), terms_(terms_in(system)), problems_(problems) {}

  std::vector<Problem> fit() {
    fit_ttl();
    fit_tick_key();
    fit_renewal();
    fit_deadline();
    if (const LibrarySetting* polls = terms_.setting(Means::polls); polls != nullptr && !system_.is_given("polls"))
      system_.polls = polls->by_default.value_or(system_.polls);
    if (!terms_.hold_key.empty() && system_.renew && system_.hold_at_least > system_.ttl) {
      reject("hold_at_least", "the library throws if it exceeds the TTL of " + setting_words(system_.ttl));
      system_.hold_at_least = system_.ttl;
    }
    return std::move(refused_);
  }

 private:
  void complain(const std::string& key, std::string sentence) {
    problems_.push_back({"/" + key, "", std::move(sentence), ""});
  }
  void reject(const std::string& key, const std::string& why) {
    refused_.push_back({"/" + key, "", std::string(rejected) + why, ""});
  }

  /// A row without a name is a TTL that cannot be set.
  std::optional<Duration> default_ttl() const {
    for (const LibrarySetting& setting : terms_.settings)
      if (setting.means == Means::ttl && setting.by_default) return setting.by_default;
    if (terms_.grace > 0s) return terms_.setting(Means::renewal)->by_default.value_or(0s) + terms_.grace;
    if (!can_set_ttl(option_in(system_))) return LockOptions::no_ttl;
    return std::nullopt;
  }

  void fit_ttl() {
    if (terms_.setting(Means::idle_timeout) == nullptr) system_.idle_timeout.reset();
    if (system_.idle_timeout) system_.ttl = *system_.idle_timeout;
    if (!lock_.uses("ttl")) return void(system_.ttl = system_.finite_ttl());
    if (terms_.grace > 0s && system_.renew && !system_.is_given("ttl")) {
      system_.ttl = *system_.renew + terms_.grace;
    } else if (!system_.is_given("ttl") || !can_set_ttl(option_in(system_))) {
      system_.has_guessed_ttl = !default_ttl();
      system_.ttl = default_ttl().value_or(lock_.stays_alive ? lock_.defaults.ttl : system_.ttl);
      if (const LibrarySetting* limit = terms_.setting(Means::ttl_limit))
        system_.ttl = std::min(system_.ttl, limit->by_default.value_or(system_.ttl));
      // Whoever renews it, as a leader does, has given it a TTL.
      if (system_.ttl == LockOptions::no_ttl && (system_.renew || system_.shape == Workload::leader) &&
          can_renew(option_in(system_))) {
        system_.ttl = std::max(system_.finite_ttl(), 3 * system_.renew.value_or(0s));
        system_.has_guessed_ttl = true;
      }
    }
    if (system_.ttl != LockOptions::no_ttl)
      system_.ttl = accepted_ttl(option_in(system_), system_.ttl);
    else if (!lock_.may_last || (!system_.library.empty() && default_ttl() != LockOptions::no_ttl))
      complain("ttl", fmt::format("must be a duration: {} always expires", title_of(option_in(system_))));
  }

  void fit_tick_key() {
    if (terms_.setting(Means::once_per_tick) == nullptr || system_.shape != Workload::scheduled) {
      system_.once_per_tick = system_.may_overlap = false;
      return;
    }
    // Systems of 0.5 have a minimum hold time in its place.
    if (std::exchange(system_.hold_at_least, 0s) > 0s) system_.once_per_tick = true;
    if (system_.may_overlap) system_.ttl = terms_.ttl_unit;  // where the search for one begins
  }

  void fit_renewal() {
    const bool is_optional = can_renew(option_in(system_)) && system_.ttl != LockOptions::no_ttl;
    if (!system_.renew) {
      system_.refuses_renewal = system_.is_given("renew");
      system_.has_fixed_lease = system_.refuses_renewal && (lock_.uses("watchdog") || lock_.uses("gives_lease"));
      if (system_.shape == Workload::leader && is_optional && !system_.is_given("renew") &&
          system_.ttl >= terms_.renewed_ttl_min)
        system_.renew =
            std::max(system_.ttl / (terms_.renewals_per_ttl > 0 ? terms_.renewals_per_ttl : 3), terms_.renewal_min);
      if (terms_.always_renews)
        system_.renew = terms_.renewals_per_ttl > 0
                            ? system_.ttl / terms_.renewals_per_ttl
                            : scaled(terms_.renewal_default, ratio(system_.ttl, default_ttl().value_or(system_.ttl)));
      return;
    }
    const Duration renew = *system_.renew;
    if (terms_.grace > 0s || (!is_optional && terms_.renewal_key.empty() && !terms_.always_renews)) {
      system_.renew.reset();
    } else if (renew >= system_.ttl) {
      if (system_.symptom != Symptom::none && is_optional) return;  // it is then the cause
      complain("renew", "is too late: the lock expires after " + setting_words(system_.ttl));
    } else if (system_.ttl < terms_.renewed_ttl_min) {
      reject("renew", "the library renews no TTL under " + setting_words(terms_.renewed_ttl_min));
      system_.renew.reset();
    } else if (terms_.renewals_per_ttl > 0) {
      system_.renew = system_.ttl / terms_.renewals_per_ttl;
    } else if (renew < terms_.renewal_min) {
      reject("renew", "the library's minimum is " + setting_words(terms_.renewal_min));
      system_.renew = terms_.renewal_min;
    }
  }

  void fit_deadline() {
    const LibrarySetting* setting = terms_.setting(Means::deadline);
    if (setting == nullptr || !problems_.empty()) return system_.renew_deadline.reset();
    Option option = option_in(system_);
    option.renew = system_.renew;
    const Duration period = renewal_period(option).value_or(0s);
    const Duration longest = terms_.deadline_max(system_.ttl, period);
    const auto is_accepted = [&](Duration deadline) {
      return deadline <= longest && deadline > scaled(period, terms_.deadline_per_renewal);
    };
    const bool is_given = system_.renew_deadline.has_value();
    Duration deadline = system_.renew_deadline.value_or(setting->by_default.value_or(0s));
    if (!is_given && !is_accepted(deadline)) deadline = terms_.usual_deadline(system_.ttl, period);
    system_.renew_deadline = deadline;
    if (is_accepted(deadline)) return;
    if (!is_given)
      complain("renew", "must fit into the renew deadline: at most half of the TTL of " + setting_words(system_.ttl));
    else
      complain("renew_deadline",
               fmt::format("must be {} {}, with a TTL of {} and a renewal every {}",
                           deadline > longest ? longest % 1ms == 0s ? "at most" : "under" : "over",
                           setting_words(deadline > longest ? std::chrono::ceil<std::chrono::milliseconds>(longest)
                                                            : scaled(period, terms_.deadline_per_renewal)),
                           setting_words(system_.ttl), setting_words(period)));
  }

  JobSystem& system_;
  const Algorithm& lock_;
  const LibraryTerms& terms_;
  std::vector<Problem>& problems_;
  std::vector<Problem> refused_;
};

}  // namespace

const LibraryTerms& terms_in(const JobSystem& system) { return terms_of(option_in(system)); }

bool says_forever(std::string_view text) {
  const std::vector<std::string> words = {"forever", "never", "none", "nil", "null", "infinite"};
  return std::any_of(words.begin(), words.end(),
                     [text](const std::string& word) { return boost::iequals(word, text); });
}

std::vector<Problem> fit_to_library(JobSystem& system, std::vector<Problem>& problems) {
  return Fitter(system, problems).fit();
}

}  // namespace lockstep::choose
