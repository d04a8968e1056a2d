// Turns the "settings" of a system into its other keys, and notes what was not read.
#include <fmt/format.h>

#include <boost/algorithm/string.hpp>

#include "algorithms/registry.hpp"
#include "extras/choose/caveats.hpp"
#include "extras/choose/cron.hpp"
#include "extras/choose/library_reader.hpp"
#include "extras/choose/library_settings.hpp"
#include "extras/choose/pasted_settings.hpp"
#include "extras/choose/quantities.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/units.hpp"
#include "sim/kernel/phrases.hpp"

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

/// The command line and the form refuse such a system. A stored file must still open, so it only gets no verdict.
void ask_about_settings(JobSystem& system, const std::string& question) {
  system.unused.push_back({"/settings", "", question, ""});
  system.doubt = "the settings leave open which system to simulate.";
}

class SettingsReader {
 public:
  SettingsReader(Json& values, JobSystem& system, const LibraryTerms& terms, std::vector<Problem>& problems)
      : values_(values), system_(system), terms_(terms), problems_(problems) {}

  void read(const std::string& text) {
    if (text.size() > pasted_bytes_max)
      return complain(
          fmt::format("has over {} characters: give only the lock's call and its schedule", pasted_bytes_max));
    pasted_ = settings_among(named_values_in(text, terms_.language), terms_);
    if (pasted_.tasks > 1) return complain(fmt::format("has {} schedules: give one task at a time", pasted_.tasks));
    read_schedule();
    if (!pasted_.variable.empty())
      ask_about_settings(
          system_, fmt::format("changes the variable {}: put its final value in its place", quote(pasted_.variable)));
    for (const PastedSetting& one : pasted_.known)
      if (!gives_way(one)) read_setting(one);
    set_waiting();
    if (values_.contains("once_per_tick") && system_.is_given("settings") && !values_.contains("ttl") &&
        !values_.contains("may_overlap") && terms_.setting(Means::once_per_tick) != nullptr)
      set("may_overlap", "yes", "");
    if (terms_.setting(Means::ttl_limit) != nullptr && (limit_ || asks_for_ttl_)) cap_ttl();
    note_unknown();
    // A default may stand in for a setting, but not for the lock itself. One that works by check-ins has no call.
    if (pasted_.is_code && !pasted_.has_lock && system_.doubt.empty() && !values_.contains("ttl") &&
        !values_.contains("once_per_tick") && terms_.grace == 0s)
      system_.doubt = "no lock was recognised in your text. If there is one, add its call or give its --ttl.";
    if (!pasted_.renewing_call.empty() && !values_.contains("renew"))
      system_.doubt = fmt::format("{}() renews the lock. Say how often with --renew.", pasted_.renewing_call);
    if (pasted_.is_code) system_.unread_code = pasted_.unread_code;
    if (!pasted_.is_code && pasted_.known.empty() && pasted_.schedules.empty() &&
        text.find_first_not_of(" {}") != std::string::npos)
      system_.remarks.emplace("settings_warning",
                              "Your settings are not used: they have no name that --libraries lists.");
  }

 private:
  /// "jobs" takes the place of the text's schedule, which is how a question about that is answered.
  void read_schedule() {
    const std::vector<std::string>& unread = pasted_.unread_schedule;
    const std::string schedule = pasted_.schedules.empty() ? "" : pasted_.schedules[0].value;
    if (schedule.starts_with("every ")) set("phase", "own", pasted_.schedules[0].name);
    if (schedule.empty() && unread.empty()) return;
    if (values_.contains("jobs")) {
      if (!values_.contains("shape") && !schedule.empty()) set("shape", "scheduled", "");
      pasted_.unread_code.insert(pasted_.unread_code.begin(), unread.begin(), unread.end());
    } else if (!unread.empty()) {
      ask_about_settings(system_, fmt::format("has {}, which may decide when the job runs and cannot be read: give the "
                                              "whole schedule as --jobs, such as --jobs '0 8-17 * * MON'",
                                              in_a_row(unread)));
    } else {
      set("jobs", schedule, "");
      const auto plain = read_cron("unix " + schedule).value, in_go = read_cron("kubernetes " + schedule).value;
      if (plain && in_go && plain->mean_gap != in_go->mean_gap)
        ask_about_settings(system_, fmt::format("has a schedule on which schedulers disagree: add --jobs 'unix {0}' "
                                                "for {1}, or --jobs 'kubernetes {0}' for {2}",
                                                schedule, rate_words(plain->mean_gap), rate_words(in_go->mean_gap)));
    }
  }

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
                    (other.setting == one.setting && boost::icontains(one.name, "default") &&
                     !boost::icontains(other.name, "default"));
           });
  }

  void read_setting(const PastedSetting& one) {
    const Means means = one.setting->means;
    const bool is_switch = says_yes(one.value) || says_no(one.value);
    if (means == Means::retries || means == Means::tries) return read_count(one);
    if (means == Means::ttl && is_switch && terms_.setting(Means::once_per_tick) != nullptr) {
      set("may_overlap", says_yes(one.value) ? "no" : "yes", one.name);
    } else if (means != Means::recovers && means != Means::once_per_tick && means != Means::blocks) {
      return read_duration(one);
    } else if (!is_switch) {
      return complain(fmt::format("{}: expected true or false, found {}", one.name, quote(one.value)));
    } else if (means == Means::blocks) {
      blocks_ = says_yes(one.value);
    } else {
      set(std::string(key_of(means)), says_yes(one.value) ? "yes" : "no", one.name);
    }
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
  }

  void read_duration(const PastedSetting& one) {
    const LibrarySetting& setting = *one.setting;
    const bool may_last = setting.by_default == LockOptions::no_ttl;
    const bool is_endless = says_forever(one.value)
                                ? may_last || setting.means == Means::ttl || setting.means == Means::waits
                                : may_last && one.value == "0";
    const Typed<Duration> typed = duration_in_code(one.value, setting.unit);
    if (!typed.value && (boost::contains(one.value, " //") || boost::contains(one.value, "\n")))
      return ask_about_settings(system_, fmt::format("computes {}: put the result in its place", one.name));
    if (!typed.value && !is_endless) return complain(fmt::format("{}: {}", one.name, typed.error));
    const Duration value = is_endless ? Duration::max() : typed.value.value_or(0s);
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
    if (waits_ && !values_.contains("waits")) set("waits", waits_text(*waits_), "the call");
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
    std::vector<std::string> known, unused, numeric = pasted_.numeric_options;
    for (const LibrarySetting& setting : terms_.settings)
      if (!setting.names.empty()) known.emplace_back(setting.name());
    for (const std::string& name : pasted_.unread_options) {
      const std::optional<std::string> meant = suggest(name, known);
      if (terms_.library.empty() && pasted_.known.empty() && (pasted_.schedules.empty() || !numeric.empty()))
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
    // While the TTL is not known, any number may be it.
    if (numeric.empty() && !values_.contains("ttl")) numeric = pasted_.numeric_code;
    if (!numeric.empty() && system_.doubt.empty())
      system_.doubt = unread_doubt(pasted_.numeric_options.empty() ? numeric : unused);
  }

  Json& values_;
  JobSystem& system_;
  const LibraryTerms& terms_;
  std::vector<Problem>& problems_;
  PastedSettings pasted_;
  std::optional<Duration> limit_, waits_;
  std::optional<std::int64_t> retries_;
  std::optional<bool> blocks_;
  bool asks_for_ttl_ = false;
};

}  // namespace

void recognise_library(Json& values, JobSystem& system) {
  const FittingLibraries fitting = libraries_fitting(named_values_in(pasted_in(values).substr(0, pasted_bytes_max)));
  if (values.contains("lock")) {
    // The text may name a variant of the given library: "shedlock-db-time".
    for (const LibraryTerms& given : library_terms())
      if (fitting.is_certain && given.manages_lock && boost::iequals(values["lock"].dump(), quote(given.library)) &&
          fitting.names[0].starts_with(fmt::format("{}-", given.library)))
        values["lock"] = fitting.names[0];
  } else if (fitting.is_certain) {
    values["lock"] = fitting.names[0];
  } else if (!fitting.names.empty()) {
    ask_about_settings(system,
                       fmt::format("may be for {}: name the library with --lock", quoted_choice(fitting.names)));
    values.erase("settings");
  }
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
