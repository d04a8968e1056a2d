// Turns the "settings" of a system into its other keys, and notes what was read and what was not.
#include <fmt/format.h>

#include <boost/algorithm/string.hpp>

#include "algorithms/registry.hpp"
#include "sim/choose/library_reader.hpp"
#include "sim/choose/library_settings.hpp"
#include "sim/choose/pasted_settings.hpp"
#include "sim/choose/quantities.hpp"
#include "sim/input/suggestion.hpp"
#include "sim/input/units.hpp"

namespace lockstep::choose {
namespace {

using Means = LibrarySetting::Means;

/// Of an object, or a text.
std::string pasted_in(const Json& values) {
  const Json settings = values.value("settings", Json(""));
  return settings.is_string() ? settings.get<std::string>() : settings.dump();
}

bool says_no(const std::string& text) { return boost::iequals(text, "false") || boost::iequals(text, "no"); }
bool says_yes(const std::string& text) {
  return text.empty() || boost::iequals(text, "true") || boost::iequals(text, "yes");
}

class SettingsReader {
 public:
  SettingsReader(Json& values, JobSystem& system, const LibraryTerms& terms, std::vector<Problem>& problems)
      : values_(values), system_(system), terms_(terms), problems_(problems) {}

  void read(const std::string& text) {
    if (text.size() > pasted_bytes_max)
      return complain(
          fmt::format("has over {} characters: give only the lock's call and its schedule", pasted_bytes_max));
    const std::size_t problems_before = problems_.size();
    pasted_ = settings_among(named_values_in(text), terms_);
    if (pasted_.tasks > 1) return complain(fmt::format("has {} schedules: give one task at a time", pasted_.tasks));
    for (const PastedSetting& schedule : pasted_.schedules) {
      set("jobs", schedule.value, schedule.name);
      if (!schedule.value.starts_with("every ")) continue;
      set("phase", "own", schedule.name);
      read_.push_back(schedule.name + ' ' + schedule.value);
    }
    for (const PastedSetting& one : pasted_.known)
      if (!gives_way(one)) read_setting(one);
    set_waiting();
    if (values_.contains("once_per_tick") && system_.is_given("settings") && !values_.contains("ttl") &&
        !values_.contains("may_overlap") && terms_.setting(Means::once_per_tick) != nullptr) {
      set("may_overlap", "yes", "");
      read_.push_back(fmt::format("no {}", terms_.setting(Means::ttl)->name()));
    }
    if (terms_.setting(Means::ttl_limit) != nullptr && (limit_ || asks_for_ttl_)) cap_ttl();
    note_unknown();
    // A default may stand in for a setting, but not for the lock itself.
    if (pasted_.is_code && !pasted_.schedules.empty() && pasted_.known.empty() && system_.doubt.empty() &&
        !values_.contains("ttl") && !values_.contains("once_per_tick") && !boost::icontains(text, "lock") &&
        !boost::icontains(text, "mutex") && !terms_.fires_once) {
      system_.remarks["settings_warning"] = "Your text has a schedule, but takes no lock.";
      system_.doubt = "without a lock, every host runs every tick. If there is one, add its call or its --ttl.";
    }
    if (!terms_.manages_lock && boost::contains(text, "@Transactional"))
      system_.doubt =
          "@Transactional may commit after the release. Take the lock outside the transaction, and ask again without "
          "it.";
    if (!pasted_.hand_off.empty())
      system_.doubt = fmt::format(
          "{}() may pass the work to a queue or thread, where this lock does not cover it. Describe the lock around "
          "the work itself, or leave that call out.",
          pasted_.hand_off);
    if (!pasted_.renewing_call.empty() && !values_.contains("renew"))
      system_.doubt = fmt::format("{}() renews the lock. Say how often with --renew.", pasted_.renewing_call);
    if (!pasted_.local_store.empty())
      system_.doubt = fmt::format(
          "with {}, each host has its own lock and runs every job. Give them a shared store, and ask again.",
          quote(pasted_.local_store));
    if (pasted_.is_code) system_.unread_code = pasted_.unread_calls;
    if (!read_.empty()) system_.remarks["settings"] = boost::join(read_, ", ");
    if (pasted_.known.empty() && pasted_.schedules.empty() && !system_.remarks.contains("settings_warning") &&
        problems_.size() == problems_before && text.find_first_not_of(" {}") != std::string::npos)
      system_.remarks["settings_warning"] = "Your settings are not used: they have no name that --libraries lists.";
  }

 private:
  void complain(std::string sentence) { problems_.push_back({"/settings", "", std::move(sentence), ""}); }

  void set(const std::string& key, const std::string& text, const std::string& name) {
    if (values_.contains(key) && values_[key] != text)
      complain(fmt::format("{} sets \"{}\" a second time", quote(name), key));
    values_[key] = text;
    system_.given.push_back(key);
  }

  /// A default or a watchdog's timeout gives way to the lock's own setting.
  bool gives_way(const PastedSetting& one) const {
    return (one.setting->means == Means::lease_time && one.value == "-1") ||
           std::any_of(pasted_.known.begin(), pasted_.known.end(), [&](const PastedSetting& other) {
             return (other.setting->means == Means::lease_time && one.setting->means == Means::ttl &&
                     other.value != "-1") ||
                    (other.setting == one.setting && bare_name(one.name).starts_with("default") &&
                     !bare_name(other.name).starts_with("default"));
           });
  }

  void note_read(const PastedSetting& one, const std::string& value) {
    const std::string words = one.name + ' ' + value;
    if (std::find(read_.begin(), read_.end(), words) == read_.end()) read_.push_back(words);
  }

  void read_setting(const PastedSetting& one) {
    const Means means = one.setting->means;
    const bool is_switch = says_yes(one.value) || says_no(one.value);
    const std::string answer = says_yes(one.value) ? "yes" : "no";
    if (means == Means::retries || means == Means::tries) return read_count(one);
    if (means == Means::ttl && is_switch && terms_.setting(Means::once_per_tick) != nullptr) {
      set("may_overlap", says_yes(one.value) ? "no" : "yes", one.name);
    } else if (means != Means::recovers && means != Means::once_per_tick && means != Means::blocks) {
      return read_duration(one);
    } else if (!is_switch) {
      return complain(fmt::format("{}: expected true or false, found {}", one.name, quote(one.value)));
    } else if (means == Means::blocks) {
      blocks_ = says_yes(one.value);
      if (one.name.ends_with("()")) return note_read(one, *blocks_ ? "waits" : "does not wait");
    } else {
      set(std::string(key_of(means)), answer, one.name);
    }
    note_read(one, answer);
  }

  void read_count(const PastedSetting& one) {
    const bool is_endless = one.value == "-1" || one.value == "Infinity" || one.value.starts_with("math.MaxInt");
    const std::optional<Duration> count = is_endless ? 0ns : duration_in_code(one.value, 1ns).value;
    if (!count || *count < 0ns)
      return complain(fmt::format("{}: expected a count, found {}", one.name, quote(one.value)));
    if (is_endless)
      waits_ = endless_wait;
    else
      retries_ = std::max<std::int64_t>(0, count->count() - (one.setting->means == Means::tries ? 1 : 0));
    note_read(one, one.value);
  }

  void read_duration(const PastedSetting& one) {
    const LibrarySetting& setting = *one.setting;
    const bool may_last = setting.by_default == LockOptions::no_ttl;
    const bool is_endless = says_forever(one.value)
                                ? may_last || setting.means == Means::ttl || setting.means == Means::waits
                                : may_last && one.value == "0";
    const Typed<Duration> typed = duration_in_code(one.value, setting.unit);
    if (!typed.value && !is_endless) return complain(fmt::format("{}: {}", one.name, typed.error));
    const Duration value = is_endless ? Duration::max() : typed.value.value_or(0s);
    note_read(one, (setting.means == Means::waits && one.name.ends_with("()") ? "waits " : "") +
                       (is_endless ? "forever" : setting_words(value)));
    if (setting.means == Means::ttl_limit) return void(limit_ = value);
    if (setting.means == Means::waits) return void(waits_ = value);
    set(std::string(key_of(setting.means)), is_endless ? "never" : format_duration(value), one.name);
    if (setting.means == Means::lease_time) set("renew", "never", one.name);
    asks_for_ttl_ = asks_for_ttl_ || setting.means == Means::ttl;
  }

  std::optional<Duration> duration_at(const char* key) const {
    return values_.contains(key) && values_[key].is_string()
               ? parse_typed_duration(values_[key].get<std::string>()).value
               : std::nullopt;
  }

  void set_waiting() {
    if (retries_ && !waits_)
      waits_ = scaled(duration_at("polls").value_or(terms_.waiting.retry_delay), static_cast<double>(*retries_));
    if (blocks_ && (!waits_ || !*blocks_)) waits_ = *blocks_ ? endless_wait : 0s;
    if (waits_) set("waits", waits_text(*waits_), "the call");
  }

  /// A client may ask for any session timeout, and gets no more than its server allows.
  void cap_ttl() {
    const LibrarySetting& cap = *terms_.setting(Means::ttl_limit);
    const std::optional<Duration> asked =
        values_.contains("ttl") ? duration_at("ttl") : terms_.setting(Means::ttl)->by_default;
    const Duration longest = limit_.value_or(cap.by_default.value_or(0s));
    if (!asked) return;
    values_["ttl"] = format_duration(std::min(*asked, longest));
    if (!system_.is_given("ttl")) system_.given.emplace_back("ttl");
    if (*asked > longest)
      system_.remarks["ttl_warning"] = fmt::format("The server cuts a session of {} to its {}, {}.",
                                                   setting_words(*asked), cap.name(), setting_words(longest));
  }

  /// A misspelt name is a problem. Any other may be a real setting, so the answer begins by saying that it is not used.
  void note_unknown() {
    std::vector<std::string> known, unused, names = pasted_.unknown_names;
    for (const LibrarySetting& setting : terms_.settings)
      if (!setting.names.empty()) known.emplace_back(setting.name());
    for (const PastedSetting& one : pasted_.unknown_durations) names.push_back(one.name);
    for (const std::string& name : names) {
      const std::optional<std::string> meant = suggest(name, known);
      if (terms_.library.empty() && pasted_.known.empty() &&
          (pasted_.schedules.empty() || !pasted_.unknown_durations.empty()))
        problems_.push_back({"/settings", "a library as the lock (--lock), whose setting this is", quote(name), ""});
      else if (meant && meant != name && name.size() <= meant->size() + 2 && name.size() + 2 >= meant->size())
        problems_.push_back({"/settings", fmt::format("a setting of {}", terms_.library), quote(name), *meant});
      else if (unused.size() < 8)
        unused.push_back(quote(name));
    }
    system_.unused_settings = unused;
    if (!unused.empty())
      system_.remarks["settings_warning"] =
          fmt::format("Your {} {} not used: {}.", boost::join(unused, ", "), unused.size() > 1 ? "are" : "is",
                      known.empty() ? "no such setting is simulated"
                                    : fmt::format("of {}, only {} can be set", terms_.library, list_of(known)));
    if (!pasted_.unknown_durations.empty())
      system_.doubt = fmt::format(
          "{} may be a duration that decides it. If the lock ends or the job is delivered again after that time, "
          "give it as --ttl; otherwise leave it out.",
          quote(pasted_.unknown_durations.front().name));
  }

  Json& values_;
  JobSystem& system_;
  const LibraryTerms& terms_;
  std::vector<Problem>& problems_;
  PastedSettings pasted_;
  std::vector<std::string> read_;
  std::optional<Duration> limit_, waits_;
  std::optional<std::int64_t> retries_;
  std::optional<bool> blocks_;
  bool asks_for_ttl_ = false;
};

}  // namespace

std::string_view library_with_settings(const Json& values) {
  return library_named_by(named_values_in(pasted_in(values).substr(0, pasted_bytes_max)));
}

void read_library_settings(Json& values, JobSystem& system, std::vector<Problem>& problems) {
  const std::string text = pasted_in(values);
  values.erase("settings");
  const Json lock = values.value("lock", Json(system.lock));
  if (!lock.is_string() || find_algorithm(lock.get<std::string>()) == nullptr) return;
  const Option option{.lock = lock.get<std::string>(), .library = system.library};
  const LibraryTerms& terms = terms_of(option);
  SettingsReader(values, system, terms, problems).read(text);
  const Json ttl = values.value("ttl", Json("never"));
  if (terms.with_ttl.empty() || (ttl.is_string() && says_forever(ttl.get<std::string>()))) return;
  system.library = terms.with_ttl;
  values["lock"] = find_mapped_library(terms.with_ttl)->model;
}

}  // namespace lockstep::choose
