#include "lab/scenario/format/spelling.hpp"

#include <algorithm>

#include "lab/scenario/format/vocabulary.hpp"

namespace lockstep {

Json as_number(const Json& value) {
  if (!value.is_string()) return value.is_number() ? value : Json();
  const auto& text = value.get_ref<const std::string&>();
  if (text.find_first_not_of("0123456789+-.eE") != std::string::npos) return {};
  const Json number = Json::parse(text, nullptr, false);
  return number.is_number() ? number : Json();
}

std::vector<std::string> spellings_of(Check check) {
  std::vector<std::string> spellings = {std::string(name_of(check))};
  const auto add = [&spellings](std::string_view title) {
    std::string word(title);
    for (char& c : word) c = c == ' ' ? '_' : c >= 'A' && c <= 'Z' ? static_cast<char>(c - 'A' + 'a') : c;
    for (const std::string& one : {std::string(title), word})
      if (std::count(spellings.begin(), spellings.end(), one) == 0) spellings.push_back(one);
  };
  add(title_of(check));
  if (check == Check::mutual_exclusion) add("too many holders");  // of a shared lock
  return spellings;
}

std::vector<std::string> check_spellings() {
  std::vector<std::string> all;
  for (const std::size_t i : check_numbers())
    for (std::string& one : spellings_of(static_cast<Check>(i))) all.push_back(std::move(one));
  return all;
}

std::string canonical_metric(const std::string& name) {
  if (name.starts_with("wait.")) return "acquire_latency" + name.substr(name.find('.'));
  const std::size_t begin = name.find('.') + 1, end = std::min(name.find('.', begin), name.size());
  const std::optional<Check> check = begin == 0 ? std::nullopt : check_named(name.substr(begin, end - begin));
  if (!check) return name;
  const auto with = [&](std::string_view word) { return std::string(name).replace(begin, end - begin, word); };
  for (const MetricWord& metric : metric_words())
    if (metric.pattern == with("<check>") || metric.pattern == with(name_of(*check))) return with(name_of(*check));
  return name;
}

}  // namespace lockstep
