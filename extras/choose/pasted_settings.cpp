#include "extras/choose/pasted_settings.hpp"

#include <fmt/format.h>

#include <boost/algorithm/string.hpp>
#include <functional>
#include <map>
#include <set>

#include "extras/choose/cron.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/units.hpp"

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

bool has_duration(const NamedValue& named, bool needs_unit) {
  std::vector<std::string> values = named.is_call ? positional_arguments(named.value) : std::vector{named.value};
  if (values.size() > 1) values.push_back(values[values.size() - 2] + ' ' + values.back());  // 5, SECONDS
  return std::any_of(values.begin(), values.end(), [needs_unit](const std::string& one) {
    return duration_in_code(one, 0s).value > 0s || (!needs_unit && duration_in_code(one, 1s).value > 1s);
  });
}

class SettingsPicker {
 public:
  using Names = std::set<const NamedValue*>;

  SettingsPicker(const std::vector<NamedValue>& names, const LibraryTerms& terms) : names_(names), terms_(terms) {
    for (const NamedValue& named : names_) {
      if (named.is_call) found_.is_code = true;
      if (has_mark(named.scope + named.name)) own_.insert(&named);
      if (named.is_call && (has_mark(named.name) || !signatures_of(named).empty())) lock_calls_.insert(&named);
    }
    for (const NamedValue& named : names_)
      if (!read_.contains(&named) && !read_setting(named) && named.is_call) read_call(named);
    found_.has_lock = !own_.empty() || !lock_calls_.empty();
  }

  /// Whether the text has a mark or a setting of the library.
  bool names_library() const { return !own_.empty(); }
  Names recognised() const {
    Names all = own_;
    all.insert(read_calls_.begin(), read_calls_.end());
    return all;
  }

  PastedSettings pick() {
    for (const NamedValue& named : names_) read_schedule(named);
    found_.tasks = std::max(found_.tasks, std::ssize(found_.schedules));
    for (const NamedValue& named : names_)
      if (named.is_call && named.chained_to == 0) check_chain(named);
    for (const NamedValue& named : names_) {
      if (named.is_call && is_named(terms_.renewing_call, named.name)) found_.renewing_call = named.name;
      if (!read_.contains(&named) && !read_calls_.contains(&named) && !named.opens_block) note_unread(named);
    }
    return std::move(found_);
  }

 private:
  const NamedValue* find(const std::function<bool(const NamedValue&)>& test) const {
    const auto last = std::find_if(names_.rbegin(), names_.rend(), test);
    return last == names_.rend() ? nullptr : &*last;
  }

  /// The statements of a callback are no arguments.
  const NamedValue* call_around(const NamedValue& named) const {
    const NamedValue* call = find([&](auto& one) { return one.is_call && one.encloses(named); });
    return call != nullptr && call->value.find(';') == std::string::npos ? call : nullptr;
  }

  void mark_read(const NamedValue& named) {
    for (const NamedValue& one : names_)
      if (&one == &named || named.encloses(one)) read_.insert(&one);
  }

  bool has_mark(const std::string& name) const {
    return std::any_of(marks_.begin(), marks_.end(), [&](const std::string& mark) {
      return mark.find('.') != std::string::npos ? boost::icontains(name, mark) : boost::contains(name, mark);
    });
  }

  std::string take(std::string_view names, const std::string& otherwise, const NamedValue* call = nullptr) {
    const NamedValue* named = find([&](auto& one) {
      return !one.value.empty() && (call == nullptr || call->encloses(one)) && is_named(names, one.name);
    });
    if (named == nullptr) return otherwise;
    mark_read(*named);
    return resolved(named->value);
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
        fallback.clear();
        const auto is_reassignment = [&constant](const NamedValue& other) {
          return other.name == constant.name &&
                 (other.is_modified || (!other.is_call && !other.value.empty() && other.value != constant.value &&
                                        other.value != constant.name));
        };
        if (std::any_of(names_.begin(), names_.end(), is_reassignment)) found_.variable = constant.name;
        boost::replace_first(value, use.name, constant.value);
        mark_read(constant);
        break;
      }
    return fallback.empty() ? value : fallback;
  }

  /// Empty: it has none, or arguments that add ticks, as hourlyAt([0, 30]) has.
  std::string cron_of(const NamedValue& named) {
    if (named.name == "cron" && !named.is_call)
      return looks_like_cron(resolved(named.value)) ? resolved(named.value) : "";
    if (!named.is_call && !boost::contains(named.name, ".EVERY_") && !named.name.starts_with("Cron.")) return "";
    if (!named.is_call) return cron_of_frequency(named.name);
    const std::vector<std::string> arguments = positional_arguments(named.value), time = items_of(named.value, ":");
    std::string cron = named.begin == 0 || named.opens_block ? "" : cron_of_frequency(named.name);
    if (!cron.empty() || (!named.opens_block && is_named("Scheduled cron", named.name))) ++found_.tasks;
    if (is_named("crontab", named.name) && arguments.empty())
      for (const char* field : {"minute", "hour", "day_of_month", "month_of_year", "day_of_week"})
        cron += (cron.empty() ? "celery " : " ") + take(field, "*", &named);
    if (!boost::all(boost::join(arguments, ""), boost::is_any_of("0123456789:")) ||
        (cron == "@hourly" && arguments.size() > 1))
      return "";
    return cron == "@daily" && time.size() == 2 ? fmt::format("{} {} * * *", time[1], time[0]) : cron;
  }

  void read_schedule(const NamedValue& named) {
    std::string schedule = cron_of(named);
    if (is_named("fixedDelay fixedRate", named.name)) {
      const std::string value = resolved(named.value);
      const Duration unit = duration_in_code("1 " + take("timeUnit", "ms"), 0s).value.value_or(0s);
      const std::optional<Duration> period = duration_in_code(value, unit).value;
      schedule = "every " + (period ? format_duration(*period) : value);
      take("initialDelay", "");
    } else if (schedule.empty()) {
      return;
    } else if (const std::string zone = take("zone timeZone CRON_TZ TZ", "");
               zone.find_first_of("$(") != std::string::npos) {
      found_.unread_schedule.push_back(quote(zone));
    } else if (!zone.empty()) {
      schedule += ' ' + zone;
    }
    mark_read(named);
    for (const NamedValue& one : names_)
      if (one.encloses(named)) read_.insert(&one);
    if (std::none_of(found_.schedules.begin(), found_.schedules.end(),
                     [&](auto& one) { return one.value == schedule; }))
      found_.schedules.push_back({named.name, schedule});
  }

  /// In "command()->hourly()->mondays()", the first call says what runs, and any later one may say when.
  void check_chain(const NamedValue& first) {
    std::vector<const NamedValue*> unread;
    bool is_task = false;
    for (const NamedValue* call = &first; call != nullptr;
         call = find([call](auto& one) { return one.is_call && one.chained_to == call->end; })) {
      is_task = is_task || call->name == "cron" || (!call->opens_block && !cron_of_frequency(call->name).empty()) ||
                (terms_.workload == Workload::scheduled && find_setting(terms_.settings, call->name) != nullptr);
      const bool only_shifts = call->name == "at" && !found_.schedules.empty() && found_.schedules[0].name == "daily";
      if (only_shifts) mark_read(*call);
      if (!read_.contains(call) && !is_as_simulated(*call)) unread.push_back(call);
    }
    if (!is_task) return;
    for (const NamedValue* call : unread) {
      const bool says_what = call == &first && cron_of_frequency(call->name).empty();
      (says_what ? found_.unread_options : found_.unread_schedule).push_back(call->name.substr(0, 40) + "()");
      mark_read(*call);
    }
  }

  /// Any code may have a "timeout" or call sleep(). So a name of one word counts only where the library puts it.
  bool is_in_place(const NamedValue& named, const LibrarySetting& setting) const {
    if (terms_.library.empty()) return !named.is_call;
    if (words_of_name(named.name.substr(named.name.rfind('.') + 1)).size() > 1) return true;
    if (named.is_call) return boost::contains(terms_.set_ttl, fmt::format(".{}(", setting.name()));
    const NamedValue* call = call_around(named);
    return call != nullptr ? lock_calls_.contains(call) : lock_calls_.empty();
  }

  bool read_setting(const NamedValue& named) {
    const LibrarySetting* setting =
        find_setting(terms_.library.empty() ? common_settings : terms_.settings, named.name);
    if (setting == nullptr || !is_in_place(named, *setting)) return false;
    const bool is_switch = setting->means == Means::recovers || terms_.setting(Means::once_per_tick) != nullptr;
    if (named.value.empty() && !is_switch) return false;
    if (find([&](auto& one) { return one.is_modified && one.name == named.name; }) != nullptr)
      found_.variable = named.name;
    found_.known.push_back({named.name.substr(named.name.rfind('.') + 1), resolved(named.value), setting});
    mark_read(named);
    const NamedValue* call = call_around(named);
    if (call != nullptr) lock_calls_.insert(call);
    // A variable such as "ttl" points to no library.
    if (call != nullptr || named.is_call || !found_.is_code || words_of_name(named.name).size() > 1)
      own_.insert(&named);
    return true;
  }

  /// Each has the name, and then the parameters.
  std::vector<std::vector<std::string>> signatures_of(const NamedValue& call) const {
    std::vector<std::vector<std::string>> found;
    const std::string name = call.name.substr(call.name.rfind('.') + 1) + '(';
    for (const std::string& signature : signatures_)
      if (signature[0] == name[0] && boost::istarts_with(signature, name)) found.push_back(items_of(signature, "(,)"));
    return found;
  }

  void read_call(const NamedValue& call) {
    for (const std::vector<std::string>& parts : signatures_of(call)) {
      const std::vector<std::string> arguments = positional_arguments(call.value);
      const bool implies = parts.back().find('=') != std::string::npos;
      if (parts.size() == 1 || parts.size() - (implies ? 2 : 1) != arguments.size()) continue;
      const auto add = [&](const std::string& name, const std::string& value) {
        const LibrarySetting* const own = find_setting(terms_.settings, name);
        found_.known.push_back({own != nullptr ? name : parts[0] + "()", value,
                                own != nullptr ? own : find_setting(common_settings, name)});
      };
      for (std::size_t i = 0; i < arguments.size(); ++i) {
        if (parts[i + 1] == "_" || parts[i + 1] == "unit") continue;
        const std::string value = resolved(arguments[i]);
        add(parts[i + 1], parts[arguments.size()] == "unit" && value != "-1" ? value + ", " + arguments.back() : value);
        for (const NamedValue& one : names_)
          if (call.encloses(one) && boost::contains(arguments[i], one.name)) read_.insert(&one);
      }
      if (implies) add(items_of(parts.back(), "=")[0], items_of(parts.back(), "=")[1]);
      return void(read_calls_.insert(&call));
    }
  }

  bool is_as_simulated(const NamedValue& named) const {
    return is_named("name key", named.name) || is_named(terms_.as_simulated, named.name) ||
           is_named(terms_.as_simulated, bare_name(named.name) + '=' + bare_name(named.value));
  }

  void note_unread(const NamedValue& named) {
    const bool is_value = !named.is_call && !named.is_annotation, is_lock_call = lock_calls_.contains(&named);
    if (is_as_simulated(named) || (is_value && (named.value.empty() || named.value.starts_with('{')))) return;
    const std::string name = named.name.substr(0, 60);
    const std::string shown = named.is_annotation ? '@' + name : named.is_call ? name + "()" : name;
    const bool is_option =
        is_value && (!found_.is_code || lock_calls_.contains(call_around(named)) ||
                     boost::contains(terms_.as_simulated, ' ' + name.substr(name.rfind('.') + 1) + '='));
    const bool is_numeric = has_duration(named, !is_value && !is_lock_call);
    if (is_numeric) mark_read(named);
    if (found_.schedules.empty() && (is_named("Scheduled schedule cron crontab", name) || name.starts_with("Cron."))) {
      found_.unread_schedule.push_back(shown);
      mark_read(named);
    } else if (is_option || (is_lock_call && is_numeric)) {
      found_.unread_options.push_back(shown);
      if (is_numeric) found_.numeric_options.push_back(shown);
    } else if (std::vector<std::string>& all = found_.unread_code;
               !is_lock_call && std::count(all.begin(), all.end(), shown) == 0 &&
               (is_numeric || !is_value || (call_around(named) == nullptr && !boost::contains(named.value, "(")))) {
      all.insert(is_numeric || named.is_annotation ? all.begin() : all.end(), shown);
      if (is_numeric) found_.numeric_code.push_back(shown);
    }
  }

  const std::vector<NamedValue>& names_;
  const LibraryTerms& terms_;
  std::vector<std::string> marks_ = items_of(terms_.marks), signatures_ = items_of(terms_.calls);
  PastedSettings found_;
  Names read_, own_;               // own: the library's marks and settings
  Names lock_calls_, read_calls_;  // read: its positional arguments fit a signature
};

}  // namespace

FittingLibraries libraries_fitting(const std::vector<NamedValue>& names) {
  std::map<std::string, SettingsPicker::Names> named, called;
  for (const LibraryTerms& terms : library_terms())
    if (const SettingsPicker picker(names, terms); !picker.recognised().empty())
      (picker.names_library() ? named : called).emplace(terms.library, picker.recognised());
  const auto& all = named.empty() ? called : named;
  FittingLibraries fitting;
  for (const auto& one : all)
    if (!one.first.empty() && std::none_of(all.begin(), all.end(), [&one](const auto& other) {
          return one.second == other.second
                     ? one.first.starts_with(other.first + '-')  // a variant needs its mark
                     : std::includes(other.second.begin(), other.second.end(), one.second.begin(), one.second.end());
        }))
      fitting.names.push_back(one.first);
  fitting.is_certain = !named.empty() && fitting.names.size() == 1;
  return fitting;
}

PastedSettings settings_among(const std::vector<NamedValue>& names, const LibraryTerms& terms) {
  return SettingsPicker(names, terms).pick();
}

}  // namespace lockstep::choose
