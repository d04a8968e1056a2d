#include "sim/choose/pasted_settings.hpp"

#include <fmt/format.h>

#include <boost/algorithm/string.hpp>
#include <map>
#include <set>

#include "sim/choose/cron.hpp"
#include "sim/input/units.hpp"

namespace lockstep::choose {
namespace {

using Means = LibrarySetting::Means;

/// What LibraryTerms::calls and recipes can set, beside a library's own settings.
constexpr auto common_settings = std::to_array<LibrarySetting>(
    {{"waits", Means::waits, 1s}, {"blocks", Means::blocks}, {"EX", Means::ttl, 1s}, {"PX", Means::ttl, 1ms}});

std::vector<std::string> items_of(std::string_view text, const char* separators = " ") {
  std::vector<std::string> items;
  boost::split(items, text, boost::is_any_of(separators));
  std::erase(items, "");
  return items;
}

bool is_named(std::string_view names, const std::string& name) {
  const std::vector<std::string> all = items_of(names);
  return std::any_of(all.begin(), all.end(),
                     [bare = bare_name(name)](const std::string& one) { return bare_name(one) == bare; });
}

const LibrarySetting* find_setting(std::span<const LibrarySetting> settings, const std::string& name) {
  const auto found =
      std::find_if(settings.begin(), settings.end(), [&](auto& one) { return is_named(one.names, name); });
  return found == settings.end() ? nullptr : &*found;
}

/// Of everyFiveMinutes(), EVERY_30_SECONDS or dailyAt(); empty: it is no such name.
std::string cron_of_frequency(const std::string& name) {
  static const std::map<std::string, std::string> numbers = {{"two", "2"},      {"three", "3"},   {"four", "4"},
                                                             {"five", "5"},     {"six", "6"},     {"ten", "10"},
                                                             {"fifteen", "15"}, {"twenty", "20"}, {"thirty", "30"}};
  static const std::map<std::string, std::string> units = {
      {"second", "*/N * * * * *"}, {"minute", "*/N * * * *"}, {"hour", "0 */N * * *"}, {"day", "0 0 */N * *"}};
  std::vector<std::string> words = words_of_name(name.substr(name.rfind('.') + 1));
  words.erase(std::find_if(words.begin(), words.end(), [](auto& word) { return word == "at" || word == "on"; }),
              words.end());
  if (words == std::vector<std::string>{"every", "odd", "hour"}) return "0 1-23/2 * * *";
  if (words == std::vector<std::string>{"minutely"}) return "* * * * *";
  if (words.size() == 1) return cron_at_start('@' + words[0]);
  if (words.empty() || words.size() > 3 || words[0] != "every") return "";
  const auto unit = units.find(boost::trim_right_copy_if(words.back(), boost::is_any_of("s")));
  const std::string step =
      words.size() == 2 ? "" : '/' + (numbers.contains(words[1]) ? numbers.at(words[1]) : words[1]);
  return unit == units.end() ? "" : boost::replace_first_copy(unit->second, "/N", step);
}

bool speaks_of_time(const std::string& name) {
  const std::vector<std::string> words = words_of_name(name.substr(name.rfind('.') + 1));
  return std::any_of(words.begin(), words.end(), [](const std::string& word) {
    return is_named(
        "timeout ttl expire expires expiry expiration lease after for delay interval wait duration period time "
        "deadline threshold seconds secs ms millis minutes hours frequency",
        word);
  });
}

/// No lock depends on these, whatever their values.
bool is_harmless(const std::string& name) {
  return is_named(
      "name key port db database version id priority initialDelay timeUnit zone timeZone driftFactor WithDriftFactor "
      "queue retry bind base keys graceful retryJitter max_retries threadCount replicas print println exit if for "
      "while range async function func fn",
      name);
}

/// It turns clustering off, or names a store that each host has for itself.
bool keeps_lock_on_host(const NamedValue& named) {
  const std::vector<std::string> words = words_of_name(named.name);
  const auto has_word = [&words](std::string_view any) {
    return std::any_of(words.begin(), words.end(), [any](const std::string& word) { return is_named(any, word); });
  };
  return (has_word("clustered clustering") && boost::iequals(named.value, "false")) ||
         (has_word("store cache") && is_named("RAMJobStore memory array file", named.value));
}

class SettingsPicker {
 public:
  SettingsPicker(const std::vector<NamedValue>& names, const LibraryTerms& terms) : names_(names), terms_(terms) {}

  PastedSettings pick() {
    std::vector<const NamedValue*> others;
    std::size_t read_to = 0;
    for (const NamedValue& named : names_) {
      if (named.begin < read_to) continue;
      if (read_schedule(named) || read_setting(named) || is_as_simulated(named) ||
          (is_harmless(named.name) && !named.is_call && !named.is_annotation)) {
        read_to = named.end;
        read_at_.push_back(named.begin);
        if (!is_harmless(named.name)) settings_at_.push_back(named.begin);
      } else if (!read_call(named) && (named.is_annotation || !is_harmless(named.name))) {
        others.push_back(&named);
      }
    }
    const bool is_list = std::none_of(names_.begin(), names_.end(), [](auto& one) { return one.is_call; });
    for (const NamedValue& named : names_)
      if (named.is_call && is_named(terms_.renewing_call, named.name)) found_.renewing_call = named.name;
    if (const auto local = std::find_if(names_.begin(), names_.end(), keeps_lock_on_host); local != names_.end())
      found_.local_store = local->name + '=' + local->value;
    found_.is_code = !is_list;
    found_.tasks = std::max<std::ptrdiff_t>(
        std::ssize(found_.schedules), std::count_if(names_.begin(), names_.end(), [this](auto& one) {
          return one.is_call && !is_definition(one) &&
                 (is_named("Scheduled cron", one.name) || !cron_of_frequency(one.name).empty());
        }));
    read_to = 0;
    for (const NamedValue* const named : others) {
      if (named->begin < read_to) continue;
      if (hands_work_off(*named)) found_.hand_off = named->name;
      if (constants_.contains(named->name) || is_argument(*named)) {
        read_to = named->end;
      } else if (named->is_call && !found_.schedules.empty() &&
                 is_named("days weekdays weekends between unlessBetween when skip", named->name)) {
        found_.unknown_names.push_back(named->name);
        read_to = named->end;
      } else if (may_be_duration(*named) && cron_at_start(named->value).empty()) {
        found_.unknown_durations.push_back({named->name, named->value});
        read_to = named->end;
      } else if ((is_list || is_option_of_lock(*named)) && !named->value.empty() &&
                 cron_at_start(named->value).empty()) {
        found_.unknown_names.push_back(named->name);
      } else if ((named->is_annotation || (named->is_call && !is_definition(*named))) && !has_setting(*named)) {
        const std::string name =
            named->is_annotation ? '@' + named->name.substr(0, 40) : named->name.substr(0, 40) + "()";
        if (std::count(found_.unread_calls.begin(), found_.unread_calls.end(), name) == 0)
          found_.unread_calls.push_back(name);
      }
    }
    return std::move(found_);
  }

 private:
  std::string value_named(std::string_view names, const std::string& otherwise = "") {
    for (const NamedValue& named : names_)
      if (!named.value.empty() && is_named(names, named.name)) return resolved(named.value);
    return otherwise;
  }

  /// With the text's own constants, and Spring's ${property:default}.
  std::string resolved(std::string value) {
    std::string fallback;
    if (value.starts_with("${") && value.ends_with('}')) {
      const std::size_t colon = std::min(value.find(':'), value.size() - 1);
      fallback = value[colon] == ':' ? value.substr(colon + 1, value.size() - colon - 2) : value;
      value = value.substr(2, colon - 2);
    }
    const auto last_part = [](const std::string& name) { return name.substr(name.rfind('.') + 1); };
    for (const NamedValue& use : named_values_in(value))
      for (const NamedValue& constant : names_) {
        if (!use.value.empty() || constant.is_call || constant.value.empty() ||
            last_part(constant.name) != last_part(use.name) || constant.value.find(use.name) != std::string::npos ||
            value.size() > pasted_bytes_max)
          continue;
        for (const char* owner : {"$this->", "self::", "static::", "$"})
          boost::replace_first(value, owner + use.name, use.name);
        boost::replace_first(value, use.name, constant.value);
        constants_.insert(constant.name);
        fallback.clear();
        break;
      }
    return fallback.empty() ? value : fallback;
  }

  bool read_schedule(const NamedValue& named) {
    const auto add = [&](std::string value) {
      const auto is_same = [&value](const PastedSetting& one) { return one.value == value; };
      if (std::none_of(found_.schedules.begin(), found_.schedules.end(), is_same))
        found_.schedules.push_back({named.name, std::move(value)});
      return true;
    };
    if (is_named("fixedDelay fixedRate", named.name)) {
      const std::string value = resolved(named.value);
      const Duration unit = duration_in_code("1 " + value_named("timeUnit", "ms"), 0s).value.value_or(0s);
      const std::optional<Duration> period = duration_in_code(value, unit).value;
      return add("every " + (period ? format_duration(*period) : value));
    }
    std::string cron;
    if (named.name == "cron" && !named.is_call) cron = resolved(named.value);
    if (named.is_call && is_named("crontab", named.name) && positional_arguments(named.value).empty())
      for (const char* field : {"minute", "hour", "day_of_month", "month_of_year", "day_of_week"})
        cron += (cron.empty() ? "" : " ") + value_named(field, "*");
    if (cron.empty() &&
        (named.is_call ? named.begin > 0 && !is_definition(named) : named.name.find(".EVERY_") != std::string::npos))
      cron = cron_of_frequency(named.name);
    if (const std::vector<std::string> time = items_of(named.value, ":");
        cron == "@daily" && time.size() == 2 && boost::all(time[0] + time[1], boost::is_digit()))
      cron = fmt::format("{} {} * * *", time[1], time[0]);
    std::string zone = cron.empty() ? "" : value_named("zone timeZone CRON_TZ TZ");
    if (zone.find_first_of("$(") != std::string::npos) found_.unknown_names.push_back(std::exchange(zone, ""));
    return !cron.empty() && add(zone.empty() ? cron : cron + ' ' + zone);
  }

  /// As in "void daily()": a bare word stands right before it.
  bool is_definition(const NamedValue& call) const {
    return std::any_of(names_.begin(), names_.end(),
                       [&](auto& one) { return !one.is_call && one.value.empty() && one.end + 1 == call.begin; });
  }

  bool read_setting(const NamedValue& named) {
    const LibrarySetting* setting = find_setting(terms_.settings, named.name);
    if (setting == nullptr && terms_.library.empty() && !named.is_call)
      setting = find_setting(common_settings, named.name);
    // time.sleep(5) is work, and no keyword argument; nor is the timeout of another call the lock's.
    if (setting == nullptr || (named.is_call && is_named("sleep timeout seconds duration", named.name)) ||
        is_in_other_call(named))
      return false;
    const bool is_switch = setting->means == Means::recovers || setting->means == Means::once_per_tick;
    if (named.value.empty() && !is_switch &&
        !(setting->means == Means::ttl && terms_.setting(Means::once_per_tick) != nullptr))
      return false;
    found_.known.push_back({named.name.substr(named.name.rfind('.') + 1), resolved(named.value), setting});
    return true;
  }

  bool is_in_other_call(const NamedValue& named) const {
    if (!is_named("timeout seconds", named.name) || terms_.calls.empty()) return false;
    const auto call = std::find_if(names_.rbegin(), names_.rend(), [&](auto& one) {
      return one.is_call && one.begin < named.begin && named.end <= one.end;
    });
    return call != names_.rend() && !boost::icontains(call->name, "lock");
  }

  bool read_call(const NamedValue& call) {
    if (!call.is_call) return false;
    const std::vector<std::string> arguments = positional_arguments(call.value);
    for (const std::string& signature : items_of(terms_.calls)) {
      const std::vector<std::string> parts = items_of(signature, "(,)");
      const bool implies = parts.back().find('=') != std::string::npos;
      if (!is_named(parts[0], call.name) || parts.size() - (implies ? 2 : 1) != arguments.size()) continue;
      if (call.name.substr(call.name.rfind('.') + 1, 1) != parts[0].substr(0, 1))
        continue;  // a constructor of that name
      const auto add = [&](const std::string& name, const std::string& value) {
        const LibrarySetting* const own = find_setting(terms_.settings, name);
        found_.known.push_back({own != nullptr ? name : parts[0] + "()", value,
                                own != nullptr ? own : find_setting(common_settings, name)});
      };
      for (std::size_t i = 0; i < arguments.size(); ++i) {
        if (parts[i + 1] == "_" || parts[i + 1] == "unit") continue;
        const std::string value = resolved(arguments[i]);
        add(parts[i + 1], parts[arguments.size()] == "unit" && value != "-1" ? value + ", " + arguments.back() : value);
        arguments_.emplace_back(&call, arguments[i]);
      }
      if (implies) add(items_of(parts.back(), "=")[0], items_of(parts.back(), "=")[1]);
      return true;
    }
    return false;
  }

  bool is_as_simulated(const NamedValue& named) const {
    return !named.is_call &&
           (is_named(terms_.as_simulated, named.name) ||
            is_named(terms_.as_simulated, boost::trim_left_copy_if(named.value, boost::is_any_of(":"))));
  }

  /// A keyword argument of a call that has a setting, or the library's mark.
  bool is_option_of_lock(const NamedValue& named) const {
    if (named.is_call || named.value.starts_with('{')) return false;
    const auto is_within = [](const NamedValue& call, std::size_t at) {
      return call.is_call && call.begin < at && at < call.end;
    };
    const auto call =
        std::find_if(names_.rbegin(), names_.rend(), [&](auto& one) { return is_within(one, named.begin); });
    if (call == names_.rend()) return is_named("lock", named.name) && named.value.starts_with(':');
    if (call->value.find(';') != std::string::npos) return false;  // a callback
    const std::vector<std::string> marks = items_of(terms_.marks);
    return std::any_of(settings_at_.begin(), settings_at_.end(),
                       [&](std::size_t at) { return is_within(*call, at); }) ||
           std::any_of(marks.begin(), marks.end(),
                       [&](auto& mark) { return boost::contains(call->name + ' ' + call->value, mark); });
  }

  bool has_setting(const NamedValue& call) const {
    return std::any_of(read_at_.begin(), read_at_.end(),
                       [&](std::size_t at) { return call.begin < at && at < call.end; });
  }

  /// To a queue or a thread, where the lock no longer covers it.
  bool hands_work_off(const NamedValue& named) const {
    return named.is_call && !is_definition(named) &&
           (is_named("dispatch apply_async enqueue perform_async perform_later submit runAsync supplyAsync subscribe",
                     named.name) ||
            (named.name == "job" && terms_.setting(Means::once_per_tick) != nullptr));
  }

  bool is_argument(const NamedValue& named) const {
    return std::any_of(arguments_.begin(), arguments_.end(), [&](const auto& one) {
      return one.first->begin < named.begin && named.end <= one.first->end &&
             one.second.find(named.name) != std::string::npos;
    });
  }

  /// Also any number that may be one: a lock is better left without a verdict than with a wrong one.
  static bool may_be_duration(const NamedValue& named) {
    const std::string value = boost::to_lower_copy(named.value);
    if (value.empty() || value == "true" || value == "false" || value.starts_with('{')) return false;
    if (speaks_of_time(named.name)) return true;
    const std::vector<std::string> values =
        named.is_call ? positional_arguments(named.value) : std::vector{named.value};
    return std::any_of(values.begin(), values.end(), [](const std::string& one) {
      return duration_in_code(one, 0s).value > 0s || duration_in_code(one, 1s).value > 1s;
    });
  }

  const std::vector<NamedValue>& names_;
  const LibraryTerms& terms_;
  PastedSettings found_;
  std::vector<std::size_t> read_at_, settings_at_;
  std::set<std::string> constants_;                                   // that a setting uses
  std::vector<std::pair<const NamedValue*, std::string>> arguments_;  // that were read, with their calls
};

}  // namespace

std::string_view library_named_by(const std::vector<NamedValue>& names) {
  const LibraryTerms* found = nullptr;
  std::size_t most = 0;
  bool is_tied = false;
  for (const LibraryTerms& terms : library_terms()) {
    std::size_t score = 0;
    for (const NamedValue& named : names) {
      if (!terms.library.empty() && (named.is_call || !named.value.empty() || names.size() == 1) &&
          find_setting(terms.settings, named.name) != nullptr)
        ++score;
      for (const std::string& mark : items_of(terms.marks))
        if (mark.find('.') != std::string::npos ? boost::icontains(named.name, mark)
                                                : boost::contains(named.name, mark))
          score += 100;
    }
    if (score == 0 || score < most) continue;
    is_tied = score == most && (is_tied || found->settings.front().names != terms.settings.front().names);
    if (score > most || (terms.model.empty() && terms.set_variant.empty())) found = &terms;
    most = score;
  }
  return found == nullptr || is_tied ? "" : found->library;
}

PastedSettings settings_among(const std::vector<NamedValue>& names, const LibraryTerms& terms) {
  return SettingsPicker(names, terms).pick();
}

}  // namespace lockstep::choose
