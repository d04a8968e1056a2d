// Reads the description of a system: values as people type them, files of measurements, the names of products, and the
// defaults that follow from the lock in use.
#include <fmt/format.h>

#include <algorithm>
#include <cctype>
#include <charconv>
#include <filesystem>

#include "algorithms/registry.hpp"
#include "extras/choose/cron.hpp"
#include "extras/choose/job_system.hpp"
#include "extras/choose/library_reader.hpp"
#include "extras/choose/option.hpp"
#include "extras/choose/quantities.hpp"
#include "extras/choose/signs.hpp"
#include "extras/choose/unused_options.hpp"
#include "lab/input/limits.hpp"
#include "lab/input/portable_path.hpp"
#include "lab/input/suggestion.hpp"
#include "lab/input/typed_values.hpp"
#include "lab/input/units.hpp"
#include "lab/measurements/measurements.hpp"
#include "lab/scenario/format/reader.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep::choose {
namespace {

constexpr const char* durations_to_export =
    ". Export a CSV file with a row for each event and a column such as duration_ms, or a Prometheus histogram";
constexpr const char* pauses_to_export =
    ". Export a GC log (-Xlog:gc, GODEBUG=gctrace=1, --trace-gc) or a histogram; in Spring Boot, set "
    "management.metrics.distribution.percentiles-histogram.jvm.gc.pause=true";

/// In lower case, with hyphens between its words.
std::string folded(std::string text) {
  for (char& c : text) c = c == '_' || c == ' ' ? '-' : static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
  return text;
}

std::optional<std::size_t> whole_number_in(std::string_view text) {
  std::size_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  return error == std::errc() && end == text.data() + text.size() ? std::optional(number) : std::nullopt;
}

const Alias* alias_named(std::string_view typed) {
  for (const Alias& alias : aliases())
    if (alias.typed == typed) return &alias;
  return nullptr;
}

/// Also by the words with which an answer describes its servers.
std::optional<Alias> product_named(const std::string& typed) {
  constexpr std::array<std::string_view, 4> counts = {"one", "replica", "five", "three-independent"};
  if (const Alias* alias = alias_named(typed)) return *alias;
  for (const bool is_usual : {true, false})
    for (const Algorithm& lock : algorithms())
      for (const Setup& setup : service_named(lock.service).setups)
        if (lock.is_usual == is_usual && lock.majority == (independent_nodes(setup.servers) > 0) &&
            folded(std::string(setup.text)) == typed)
          return Alias{setup.text, lock.name, counts.at(static_cast<std::size_t>(setup.servers))};
  return std::nullopt;
}

std::string word_for(const Setting& row, const std::string& text) {
  constexpr auto synonyms =
      std::to_array<std::pair<std::string_view, std::string_view>>({{"1", "one"},
                                                                    {"single", "one"},
                                                                    {"2", "replica"},
                                                                    {"3", "replica"},
                                                                    {"three", "replica"},
                                                                    {"replicas", "replica"},
                                                                    {"5", "five"},
                                                                    {"job", "jobs"},
                                                                    {"cron", "scheduled"},
                                                                    {"election", "leader"},
                                                                    {"leader-election", "leader"},
                                                                    {"hotkey", "hot-key"},
                                                                    {"twice", "ran-twice"},
                                                                    {"runs-twice", "ran-twice"},
                                                                    {"duplicate", "ran-twice"},
                                                                    {"duplicates", "ran-twice"},
                                                                    {"split-brain", "ran-twice"},
                                                                    {"deadlock", "stuck"},
                                                                    {"step-down", "stepped-down"},
                                                                    {"steps-down", "stepped-down"},
                                                                    {"lost-lease", "stepped-down"},
                                                                    {"fixeddelay", "own"},
                                                                    {"fixedrate", "own"}});
  std::string word = folded(text);
  if (row.name == "phase" && word == "cron") return "same";
  for (const auto& [typed, meant] : synonyms)
    if (word == typed) word = meant;
  for (const Word& known : row.words)
    if (folded(std::string(known.name)) == word) return std::string(known.name);
  return text;
}

/// "jobs.csv" or "logs/gc", but not "1.5s".
bool looks_like_path(const std::string& text) {
  const std::string ending = std::filesystem::path(text).extension().string();
  return text.find('/') != std::string::npos ||
         (ending.size() > 1 && std::isalpha(static_cast<unsigned char>(ending[1])) != 0);
}

/// Each of n observations has the probability 1/n. Interpolating between them would spread a single long one over all
/// lengths below it, so each is repeated; what is still interpolated errs towards the longer neighbour.
Distribution as_observed(const std::vector<Duration>& sample) {
  const std::size_t copies = std::clamp<std::size_t>(limits::empirical_values / sample.size(), 1, 1000);
  std::vector<Duration> steps;
  for (const Duration value : sample) steps.insert(steps.end(), copies, value);
  steps.push_back(sample.back());
  return Distribution::empirical(std::move(steps));
}

class SystemReader {
 public:
  SystemReader(Json json, std::string directory, MeasuredFiles& measured)
      : values_(std::move(json)), directory_(std::move(directory)), measured_(&measured) {}

  ReadSystem read() {
    if (values_.is_object()) {
      for (const auto& item : values_.items()) system_.given.push_back(item.key());
      recognise_library(values_, system_);
      resolve_names();
      read_library_settings(values_, system_, problems_);
      for (const Setting& row : job_system_settings.rows) read_typed(row);
    }
    const std::vector<Problem> rest = read_described(values_, job_system_settings, &system_);
    problems_.insert(problems_.end(), rest.begin(), rest.end());
    if (const Algorithm* lock = find_algorithm(system_.lock)) {
      if (system_.seen && !system_.is_given("symptom")) system_.symptom = Symptom::ran_twice;
      if (std::string problem = problem_with_signs(system_.noticed, system_.symptom); !problem.empty())
        complain("noticed", std::move(problem));
      const JobSystem asked = system_;
      infer_shape(*lock);
      std::vector<Problem> refused = fit_to_library(system_, problems_);
      if (problems_.empty()) check_lock(*lock);
      if (problems_.empty() && system_.unused.empty()) system_.unused = unused_options(asked, system_);
      for (Problem& problem : refused) {
        std::erase_if(system_.unused, [&](const Problem& other) { return other.pointer == problem.pointer; });
        system_.unused.push_back(std::move(problem));
      }
    } else {
      complain_of_lock();
    }
    return {system_, problems_};
  }

 private:
  void complain(const std::string& key, std::string sentence) {
    problems_.push_back({"/" + key, "", std::move(sentence), ""});
  }

  /// Empty: it is missing, or neither a text nor a number.
  std::string text_at(const std::string& key) const {
    const auto found = values_.find(key);
    if (found == values_.end() || !(found->is_string() || found->is_number())) return "";
    return found->is_string() ? found->get<std::string>() : found->dump();
  }

  std::string take(const std::string& key) {
    std::string text = text_at(key);
    if (!text.empty()) values_.erase(key);
    return text;
  }

  void resolve_names() {
    const std::string typed = folded(text_at("lock"));
    if ((typed == "pgbouncer" || folded(text_at("servers")) == "pgbouncer") && !values_.contains("pooled")) {
      values_["pooled"] = true;
      system_.given.emplace_back("pooled");
    }
    if (find_algorithm(typed) != nullptr) {
      values_["lock"] = typed;
    } else if (const Alias* alias = alias_named(typed)) {
      values_["lock"] = alias->lock;
      system_.library = alias->library;
      if (!alias->servers.empty() && !values_.contains("servers")) values_["servers"] = alias->servers;
    }
    if (const LibraryTerms* row = find_mapped_library(system_.library);
        row != nullptr && !row->usual_servers.empty() && !values_.contains("servers"))
      values_["servers"] = row->usual_servers;
    const std::string servers = folded(text_at("servers"));
    // For any other lock, three servers are a group that replicates.
    if (const Algorithm* asked = find_algorithm(text_at("lock"));
        asked != nullptr && asked->majority &&
        (servers == "3" || servers == "three" || values_.value("servers", Json()) == 3))
      values_["servers"] = "three-independent";
    system_.is_on_sql_server = servers == "sqlserver" || servers == "sql-server" || servers == "mssql";
    const std::optional<Alias> product = product_named(servers);
    if (!product || product->servers.empty()) return;
    values_["servers"] = product->servers;
    if (!values_.contains("lock")) values_["lock"] = product->lock;
    const Algorithm* lock = find_algorithm(text_at("lock"));
    const std::string_view service = find_algorithm(product->lock)->service;
    if (lock == nullptr) return;
    const Option asked{.lock = std::string(lock->name), .library = system_.library};
    const std::string_view variant = service == "redis" && lock->service != service ? terms_of(asked).on_redis
                                     : product->typed.starts_with("postgres")       ? terms_of(asked).on_postgres
                                                                                    : "";
    if (const LibraryTerms* row = variant.empty() ? nullptr : find_mapped_library(variant)) {
      values_["lock"] = row->model;
      system_.library = row->library;
    } else if (lock->service != service) {
      complain("servers", fmt::format("{} is simulated on {}, not on {}; the nearest lock there is {}", title_of(asked),
                                      lock->service, product->typed, product->lock));
    }
  }

  /// Reads a text into the system, or rewrites it for read_described().
  void read_typed(const Setting& row) {
    const std::string key(row.name);
    if (key == "waits" && values_.value(key, Json()).is_boolean()) values_[key] = values_[key].dump();
    const std::string text = text_at(key);
    if (row.type == ValueType::distribution) {
      read_distribution(key, *static_cast<Distribution*>(row.find(&system_, true)));
    } else if (text.empty()) {
      return;
    } else if (row.type == ValueType::duration) {
      read_duration(row, take(key));
    } else if (row.type == ValueType::word) {
      read_word(row, text);
    } else if (const Json number = Json::parse(text, nullptr, false); row.type == ValueType::whole) {
      if (const auto digits = whole_number_in(text)) values_[key] = *digits;
      if (number.is_number_float()) values_[key] = number;
    } else if (row.type == ValueType::flag) {
      values_[key] = value_of_text(folded(text));
    }
  }

  void read_word(const Setting& row, const std::string& text) {
    const std::string key(row.name);
    const std::string word = word_for(row, text);
    values_[key] = word;
    std::vector<std::string> known;
    for (const Word& one : row.words) known.emplace_back(one.name);
    if (key != "servers" || std::find(known.begin(), known.end(), word) != known.end()) return;
    const std::string expected =
        list_of(known) +
        ", a node count (1, 2, 3, 5) or a product (redis, sentinel, postgres, mysql, etcd, zookeeper, consul)";
    for (const Alias& alias : aliases())
      if (!alias.servers.empty()) known.emplace_back(alias.typed);
    problems_.push_back({"/" + key, expected, quote(take(key)), suggest(text, known).value_or("")});
  }

  void read_duration(const Setting& row, const std::string& text) {
    const std::string key(row.name);
    const std::string word = folded(text);
    const bool is_never = word == "never" || word == "no" || word == "none" || word == "0" || word.starts_with("0/");
    if (is_never && (key == "renew" || key == "idle_timeout" || key == "outage")) return;
    if ((key == "recover_within" && word == "no-limit") || (key == "seen" && word == "not-stated") ||
        (key == "renew" && word == "auto"))
      return void(std::erase(system_.given, key));
    if (key == "waits" && (is_never || word == "false")) return void(system_.waits = 0s);
    if (key == "waits" && (word == "forever" || word == "yes" || word == "true"))
      return void(system_.waits = endless_wait);
    if (key == "jobs" && looks_like_cron(text)) return read_schedule(text);
    if (key == "ttl" && says_forever(text)) return void(system_.ttl = LockOptions::no_ttl);
    if (key == "seen" && (word == "once" || word == "once-in-a-year" || word == "always"))
      return void(system_.seen = word != "always" ? 12 * a_month : 0s);
    Typed<Duration> typed = row.is_rate ? parse_typed_rate(text) : parse_typed_duration(text);

    if (is_never && (key == "pauses" || key == "crashes" || key == "partitions" || key == "tolerate"))
      typed.value = never_happens;
    if (!typed.value)
      complain(key, typed.error);
    else if (*typed.value < row.shortest)
      complain(key, fmt::format("expected {}, found {}", row.expects, quote(text)));
    else if (!row.is_rate && ((*typed.value == 0s && !row.zero) || *typed.value > limits::any_duration))
      complain(key, "expected a duration above zero and below eleven years, found " + quote(text));
    else
      *static_cast<Duration*>(row.find(&system_, true)) = *typed.value;
    // "nightly" and "every 5m" are schedules; "20/min" is a rate of arrivals.
    if (key == "jobs") names_schedule_ = word.ends_with("ly") || word.starts_with("every");
  }

  void read_schedule(const std::string& text) {
    const Option lock{.lock = text_at("lock"), .library = system_.library};
    const Typed<CronSchedule> cron =
        read_cron(text, find_algorithm(lock.lock) != nullptr ? terms_of(lock).cron_dialect : "");
    if (!cron.value) return complain("jobs", cron.error);
    names_schedule_ = is_cron_ = true;
    system_.gaps = cron.value->gaps();
    system_.jobs = cron.value->mean_gap;
    if (std::count(system_.gaps.begin(), system_.gaps.end(), system_.gaps[0]) == std::ssize(system_.gaps) &&
        ratio(system_.jobs, system_.gaps[0]) < 1.01)
      system_.jobs = std::exchange(system_.gaps, {})[0];
    system_.remarks["jobs"] = fmt::format("{} ({})", text, cron.value->words());
  }

  void read_distribution(const std::string& key, Distribution& into) {
    const std::string text = take(key);
    const Typed<Distribution> typed = parse_typed_distribution(text);
    const Json structured = value_of_text(text);
    const std::string beside = (std::filesystem::path(directory_) / portable_path(directory_, text)).string();
    std::error_code error;
    if (measured_->contains(key)) {
      read_file(key, text, into);
    } else if (typed.value) {
      into = *typed.value;
    } else if (!text.empty() && std::filesystem::exists(beside, error)) {
      read_file(key, beside, into);
    } else if (!text.starts_with('{') && looks_like_path(text)) {
      read_file(key, text, into);
    } else if (structured.is_structured()) {
      values_[key] = structured;
    } else if (!text.empty()) {
      complain(key, typed.error);
    }
    for (const char* detail : {"_column", "_unit", "_decimal"})
      if (!take(key + detail).empty()) complain(key + detail, "has no effect: " + key + " is not a file");
  }

  MeasurementOptions file_options(const std::string& key) {
    MeasurementOptions options;
    if (key == "pause") options.wanted = Measured::pauses;
    if (key == "takes") options.wanted = Measured::job_durations;
    const std::string column = take(key + "_column");
    options.column_number = whole_number_in(column).value_or(0);
    if (options.column_number == 0) options.column = column;
    if (const std::string unit = take(key + "_unit"); !unit.empty()) {
      options.unit = parse_typed_unit(unit);
      if (!options.unit) complain(key + "_unit", "expected a unit such as ms, s or min, found " + quote(unit));
    }
    const std::string mark = take(key + "_decimal");
    if (mark == "." || mark == ",")
      options.decimal_mark = mark.front();
    else if (!mark.empty())
      complain(key + "_decimal", "expected a point or a comma, found " + quote(mark));
    return options;
  }

  void read_file(const std::string& key, const std::string& path, Distribution& into) {
    const MeasurementOptions options = file_options(key);
    if (!measured_->contains(key)) measured_->emplace(key, read_measurements_file(path, options));
    const MeasurementsResult& result = measured_->at(key);
    if (result.is_unrelated) {
      std::erase(system_.given, key);
      system_.remarks[key] = "the default, since the file has no metric of pauses";
      system_.remarks[key + "_warning"] = fmt::format(
          "{} has no metric of pauses ({}), so the default pauses are assumed. To use that metric, name it with "
          "--pause-column.",
          quote(std::filesystem::path(path).filename().string()), result.problems.front().found);
      return;
    }
    for (const Problem& problem : result.problems)
      complain(problem.pointer.empty() ? key : key + "_" + problem.pointer, message_of(problem));
    const auto has_no_option = [](const Problem& problem) { return problem.pointer.empty(); };
    std::error_code error;
    if (std::any_of(result.problems.begin(), result.problems.end(), has_no_option) &&
        std::filesystem::exists(path, error))
      problems_.back().found += key == "pause" ? pauses_to_export : durations_to_export;
    if (!result.measurements) return;
    const Measurements& measured = *result.measurements;
    const bool is_metric = measured.format == MeasurementFormat::histogram;
    into = is_metric ? measured.distribution : as_observed(*measured.distribution.values());
    if (!is_metric) system_.sample_sizes[key] = measured.distribution.values()->size();
    system_.remarks[key] = measured.summary;
    if (!measured.warning.empty()) system_.remarks[key + "_warning"] = measured.warning;
    if (measured.unused_pause > 0s)
      system_.doubt = fmt::format(
          "the pause of {} is not simulated. Describe the pauses with it, as in --pause 'p50 {}, max {}'.",
          about(measured.unused_pause), format_duration(rounded_down(std::max<Duration>(into.quantile(0.5), 1ms))),
          format_duration(rounded_down(measured.unused_pause)));
    if (key != "pause" || !measured.interval || system_.is_given("pauses")) return;
    system_.pauses = std::max<Duration>(*measured.interval, 1ms);
    system_.given.emplace_back("pauses");
    system_.remarks["pauses"] = rate_words(system_.pauses) + (is_metric ? ", from the scrape" : ", from the log");
  }

  void infer_shape(const Algorithm& lock) {
    if (!system_.is_given("shape")) {
      const Workload usual = terms_in(system_).workload;
      const bool hints_at_schedule = system_.is_given("skew") || system_.is_given("hold_at_least") ||
                                     system_.is_given("phase") || system_.is_given("once_per_tick");
      // Rivals that poll, or several jobs at a time, do not fit a schedule.
      const bool is_queue =
          system_.is_given("polls") || (system_.is_given("jobs") && system_.takes.expected() > system_.jobs);
      if (system_.symptom == Symptom::stepped_down)
        system_.shape = Workload::leader;
      else if (names_schedule_ || (hints_at_schedule && usual == Workload::scheduled))
        system_.shape = Workload::scheduled;
      else if (usual == Workload::scheduled || (usual == Workload::jobs && hints_at_schedule))
        system_.shape = is_queue ? Workload::jobs : Workload::scheduled;
      else
        system_.shape = usual;
    }
    if (system_.symptom == Symptom::stepped_down && system_.shape != Workload::leader)
      complain("symptom", "is that of a leader: leave out the shape");
    if (terms_in(system_).fires_once) system_.phase = Phase::same;
    // A recovered job has rivals that look at each check-in, whatever its schedule.
    if (system_.recovers && terms_in(system_).fires_once && system_.shape == Workload::scheduled)
      system_.shape = Workload::jobs;
    if (system_.shape == Workload::scheduled && !system_.is_given("jobs")) system_.jobs = 1h;
    if (system_.shape == Workload::scheduled && !system_.is_given("hosts")) system_.hosts = 3;
    if (system_.shape != Workload::scheduled) system_.hold_at_least = 0s;
    if (system_.shape == Workload::leader && !system_.is_given("takes")) system_.takes = Distribution::constant(1s);
    if (system_.shape == Workload::hot_key && !system_.is_given("hosts")) system_.hosts = 50;
    if (system_.shape == Workload::hot_key && !system_.is_given("polls")) system_.polls = 100ms;
    if (system_.shape != Workload::scheduled || system_.is_out_of_phase()) system_.gaps.clear();
    if (is_cron_ && system_.shape == Workload::scheduled) system_.given.insert(system_.given.end(), {"shape", "phase"});
    if (lock.majority && !system_.is_given("servers")) system_.servers = Servers::five;
  }

  void check_lock(const Algorithm& lock) {
    const Option option = options_for(system_, false).front();
    if (lock.others_max != nullptr)
      complain("lock", "admits several holders at once, so it cannot keep a job from running twice");
    else if (lock.majority && system_.servers == Servers::replica)
      complain("servers", fmt::format("{} is simulated on one, three or five independent nodes; for a master with "
                                      "replicas, say --lock redis with its TTL",
                                      lock.name));
    else if (system_.shape == Workload::leader && can_overrun(option))
      complain("lock", "expires and is not renewed, so a leader cannot keep it");
    else if (lock.majority && lock.timeout_of_ttl == 0 && lock.defaults.node_timeout < 1h &&
             system_.ttl <= lock.defaults.node_timeout)
      complain("ttl", "must exceed the lock's timeout per node, " + setting_words(lock.defaults.node_timeout));
    if (system_.seen == 0s || system_.seen == 12 * a_month)
      system_.remarks["seen"] = system_.seen == 0s ? "always" : "once in a year";
    if (system_.seen == 0s) system_.seen = system_.shape == Workload::leader ? 1h : system_.jobs;
    if (can_overrun(option) && system_.hold_at_least > system_.ttl)
      complain("hold_at_least", "exceeds the TTL of " + setting_words(system_.ttl));
  }

  void complain_of_lock() {
    std::vector<std::string> names;
    for (const Algorithm& one : algorithms()) names.emplace_back(one.name);
    for (const Alias& alias : aliases()) names.emplace_back(alias.typed);
    std::string meant = suggest(system_.lock, names).value_or("");
    for (const std::string& name : names)
      if (meant.empty() && system_.lock.size() > 2 && name.find(folded(system_.lock)) != std::string::npos)
        meant = name;
    problems_.push_back({"/lock", "a library, or a lock from `lockstep list algorithms`", quote(system_.lock), meant});
  }

  Json values_;  ///< what is left to read
  std::string directory_;
  MeasuredFiles* measured_;
  JobSystem system_;
  std::vector<Problem> problems_;
  bool names_schedule_ = false, is_cron_ = false;
};

}  // namespace

ReadSystem read_system(const Json& json) { return read_system_in(json, ""); }

ReadSystem read_system_in(const Json& json, const std::string& directory) {
  MeasuredFiles measured;
  return read_system_with(json, directory, measured);
}

ReadSystem read_system_with(const Json& json, const std::string& directory, MeasuredFiles& measured) {
  return SystemReader(json, directory, measured).read();
}

}  // namespace lockstep::choose
