#include "lab/search/explain/declared_options.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "algorithms/registry.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/write_parts.hpp"
#include "lab/search/explain/remedies.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep {
namespace {

class OptionWalk {
 public:
  OptionWalk(const Scenario& scenario, const Json& source) : scenario_(scenario), source_(source) {}

  /// `path`: of the object, such as "/nodes/persistence". Needs: `rows` describe `object`.
  void walk(std::span<const Setting> rows, const void* object, const std::string& path) {
    // These have remedies of their own, or make a violation vanish because a client no longer tries.
    constexpr std::array<std::string_view, 4> skipped = {"ttl", "fencing", "retry_count", "extension"};
    for (const Setting& row : rows) {
      if (row.find == nullptr || std::count(skipped.begin(), skipped.end(), row.name) > 0) continue;
      // NOLINTNEXTLINE(cppcoreguidelines-pro-type-const-cast): it changes nothing unless it is told to make a value
      const void* const value = row.find(const_cast<void*>(object), false);
      if (row.type == ValueType::included)
        walk(row.object_settings->rows, value, path);
      else if (row.type == ValueType::own)
        walk(*static_cast<const Values*>(value), nullptr, path);
      else
        vary(row, value, path + '/' + std::string(row.name));
    }
  }

  void walk(const Values& values, const ObjectSettings* settings, const std::string& path) {
    if (values.settings() != nullptr) settings = values.settings();
    if (settings != nullptr)
      walk(settings->rows, values.object() != nullptr ? values.object() : settings->plain(), path);
  }

  std::vector<Experiment> take(bool has_numbers) {
    words_.insert(words_.end(), objects_.begin(), objects_.end());
    if (has_numbers) words_.insert(words_.end(), numbers_.begin(), numbers_.end());
    return std::move(words_);
  }

 private:
  void vary(const Setting& row, const void* value, const std::string& pointer) {
    constexpr int factor = 4;
    if (pointer == "/algorithm/place/kind") return;  // it would only leave the deployment's servers unused
    if (row.type == ValueType::object) {
      if (value != nullptr) return walk(row.object_settings->rows, value, pointer);
      // A new part of the whole, such as a cluster, is another deployment rather than an option of this one.
      if (pointer.rfind('/') > 0) add(objects_, pointer, Json::object());
      return;
    }
    if (row.type == ValueType::flag)
      for (const bool flag : {true, false}) add(words_, pointer, flag);
    if (row.type == ValueType::word)
      for (const Word& word : row.words) add(words_, pointer, word.name);
    if (value == nullptr) return;
    if (row.type == ValueType::duration && !row.is_rate) {
      const Duration length = *static_cast<const Duration*>(value);
      if (length <= 0s || length > 24h) return;
      for (const Duration other : {length * factor, length / factor}) add(numbers_, pointer, format_duration(other));
    } else if (row.type == ValueType::number) {
      const double number = *static_cast<const double*>(value);
      for (const double other : {number * 10, number / 10}) add(numbers_, pointer, other);
    } else if (row.type == ValueType::whole && row.bytes == sizeof(std::int64_t) && !says_how_many_hold(pointer)) {
      const std::int64_t whole = *static_cast<const std::int64_t*>(value);
      if (whole < 0 || whole == INT64_MAX) return;
      for (const std::int64_t other : {whole + 1, whole - 1}) add(numbers_, pointer, other);
    }
  }

  /// Another permit would only redefine the violation.
  bool says_how_many_hold(const std::string& pointer) const {
    return pointer.starts_with("/algorithm/") && find_algorithm(scenario_.algorithm.name)->others_max != nullptr;
  }

  void add(std::vector<Experiment>& list, const std::string& pointer, const Json& value) const {
    const std::size_t name = pointer.find('/', 1) + 1;
    const bool is_of_nodes = pointer.starts_with("/nodes/");
    std::string words = pointer.starts_with("/algorithm/") || is_of_nodes ? pointer.substr(name) : pointer.substr(1);
    std::replace(words.begin(), words.end(), '/', '.');
    if (!value.is_object()) words += '=' + (value.is_string() ? value.get<std::string>() : value.dump());
    std::vector<Change> changes = {{pointer, value}};
    if (is_of_nodes) changes = on_every_node(scenario_, source_, pointer.substr(name), value);
    list.push_back({"with " + words, std::move(changes)});
    if (const Values& access = scenario_.access; pointer.starts_with("/algorithm/place/")) {
      Json place = Json::object();  // the file may have just a word for it
      writing::write_settings(*access.settings(), access.object(), writing::Write::changes, place);
      list.back().changes.insert(list.back().changes.begin(), {"/algorithm/place", place});
    }
  }

  const Scenario& scenario_;
  const Json& source_;
  std::vector<Experiment> words_, objects_, numbers_;
};

}  // namespace

std::vector<Experiment> declared_options(const Scenario& scenario, const Json& source, bool has_numbers) {
  OptionWalk options(scenario, source);
  const LockService& service = service_of(scenario);
  options.walk(find_algorithm(scenario.algorithm.name)->rows, &scenario.algorithm, "/algorithm");
  if (scenario.access.object() != nullptr) options.walk(scenario.access, service.access, "/algorithm/place");
  options.walk(scenario.nodes.front().own, service.node, "/nodes");
  options.walk(scenario.whole, service.whole, "");
  return options.take(has_numbers);
}

}  // namespace lockstep
