#include "cli/common/run_options.hpp"

#include <CLI/CLI.hpp>
#include <algorithm>
#include <charconv>

#include "cli/common/shipped_paths.hpp"
#include "lab/input/problem.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/variant.hpp"

namespace lockstep {

std::shared_ptr<RunOptionTexts> add_run_options(CLI::App& command) {
  auto texts = std::make_shared<RunOptionTexts>();
  command.add_option("--seed", texts->seed, "Random seed (default: the scenario's)")->type_name("N");
  command.add_option("--until", texts->until, "Stop after this much simulated time, such as 5s or 250ms")
      ->type_name("T");
  command.add_option("--with", texts->with, "Override a setting, such as /algorithm/ttl=5s; may be repeated")
      ->type_name("/POINTER=VALUE")
      ->allow_extra_args(false);
  add_variant_option(command, texts->with);
  return texts;
}

void add_variant_option(CLI::App& command, std::vector<std::string>& with) {
  const auto select = [&with](const std::string& name) {
    std::string text = std::string(variant_pointer) + '=';
    for (const char c : compact_text(Json(name))) text += c == ';' ? std::string("\\u003b") : std::string(1, c);
    with.insert(std::find_if_not(with.begin(), with.end(), [](const std::string& one) { return one.starts_with("/experiment"); }), text);
  };
  command.add_option_function<std::string>("--variant", select, "Only this variant of the file's experiment")->type_name("NAME");
}

std::optional<std::uint64_t> parse_whole_number(const std::string& text) {
  std::uint64_t value = 0;
  const char* end = text.data() + text.size();
  const std::from_chars_result result = std::from_chars(text.data(), end, value);
  if (result.ec != std::errc() || result.ptr != end) return std::nullopt;
  return value;
}

std::string read_changes(const std::string& text, std::vector<Change>& changes) {
  std::size_t begin = 0;
  while (begin <= text.size()) {
    const std::size_t end = std::min(text.find(';', begin), text.size());
    ParsedChange change = parse_change(text.substr(begin, end - begin));
    if (!change.change) return "--with: " + change.error;
    if (Change& one = *change.change; one.pointer == "/algorithm/lua" && one.value.is_string())
      one.value = own_or_shipped(one.value.get<std::string>());
    changes.push_back(std::move(*change.change));
    begin = end + 1;
  }
  return {};
}

ParsedRunOptions parse(const RunOptionTexts& texts) {
  ParsedRunOptions parsed;
  if (!texts.seed.empty()) {
    std::string digits = texts.seed;
    std::erase(digits, '_');  // as a sweep's CSV has it
    parsed.options.seed = parse_whole_number(digits);
    if (!parsed.options.seed) {
      parsed.error = "--seed: expected a whole number from 0 to 18446744073709551615, found " + quote(texts.seed);
      return parsed;
    }
  }
  if (!texts.until.empty()) {
    const ParsedDuration until = parse_duration(texts.until);
    if (!until.value || *until.value <= Duration(0)) {
      parsed.error = "--until: expected " + std::string(a_duration) + " greater than zero, found " + quote(texts.until);
      if (!until.reason.empty()) parsed.error += ", which is " + until.reason;
      if (!until.suggestion.empty()) parsed.error += "; did you mean " + quote(until.suggestion) + "?";
      return parsed;
    }
    parsed.options.until = until.value;
  }
  for (const std::string& text : texts.with) {
    if (parsed.error = read_changes(text, parsed.changes); !parsed.error.empty()) return parsed;
  }
  for (const Change& change : parsed.changes) parsed.options.changes += flag_of(change);
  return parsed;
}

}  // namespace lockstep
