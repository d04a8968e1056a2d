// Names and their values in a text of any language: an annotation, a call, properties, YAML or a crontab line.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "lab/input/typed_values.hpp"

namespace lockstep::choose {

inline constexpr std::size_t pasted_bytes_max = 20'000;

struct NamedValue {
  std::string name;   ///< "cron" for such an expression, wherever it stands
  std::string value;  ///< of a call: all its arguments; empty: the name stands alone
  bool is_call = false;
  std::size_t begin = 0, end = 0;  ///< in the text
  bool is_annotation = false;
  bool opens_block = false;    ///< it only looks like a call: "void daily() {", "if (late)"
  std::size_t chained_to = 0;  ///< of b in "a()->b()": the end of a
  bool is_modified = false;    ///< as in "ttl /= 2"
  std::string scope{};         ///< "Cache::" of "Cache::lock"

  bool encloses(const NamedValue& other) const { return begin < other.begin && other.begin < end; }
};

/// In the order of the text, also those within the value of another. Comments are left out; in Python, // is none.
std::vector<NamedValue> named_values_in(const std::string& text, std::string_view language = "");
/// Those before the first that has a name, or is a table of options.
std::vector<std::string> positional_arguments(const std::string& arguments);

/// "every", "five", "minutes" of everyFiveMinutes and of EVERY_FIVE_MINUTES.
std::vector<std::string> words_of_name(std::string_view name);
/// The same for "org.quartz.jobStore.clusterCheckinInterval", "setLockWatchdogTimeout" and "lock-at-most-for".
std::string bare_name(std::string_view name);

/// "PT5M", "5 * time.Minute", "Duration.ofMinutes(5)", "5, TimeUnit.MINUTES". `unit`: of a bare number or product; 0:
/// none.
Typed<Duration> duration_in_code(const std::string& text, Duration unit);

}  // namespace lockstep::choose
