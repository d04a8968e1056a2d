#include "lab/scenario/format/fault_names.hpp"

#include <map>
#include <set>

#include "lab/scenario/format/vocabulary.hpp"

namespace lockstep {
namespace {

/// "stop alice": the kind by its first word, and its target.
std::string kind_and_target(const Json& fault) {
  if (!fault.is_object()) return "";
  for (const FaultWord& word : fault_words()) {
    const auto found = fault.find(std::string(word.name));
    if (found == fault.end()) continue;
    std::string_view kind = word.name;
    for (const FaultWord& other : fault_words()) {
      if (other.kind != word.kind) continue;
      kind = other.name;
      break;
    }
    const auto between = fault.find("between");  // whom a loss is aimed at: its own value says how much is lost
    const Json& target = word.kind == FaultKind::loss && between != fault.end() ? *between : *found;
    return std::string(kind) + ' ' + plain_words(target);
  }
  return "";
}

/// Goes through a list of faults from its beginning.
class Names {
 public:
  /// The name of the next one, when it is given none.
  std::string usual(const Json& fault) {
    const std::string first = kind_and_target(fault);
    std::size_t& last = last_[first];
    for (std::string name = first;; name = first + '/' + std::to_string(last + 1)) {
      if (taken_.count(name) == 0) return name;
      ++last;
    }
  }
  void take(const std::string& name) { taken_.insert(name); }

 private:
  std::map<std::string, std::size_t> last_;  // so many names that begin like that are known to be taken
  std::set<std::string> taken_;
};

}  // namespace

std::string plain_words(const Json& value) {
  if (value.is_string()) return value.get<std::string>();
  if (!value.is_array()) return compact_text(value);
  std::string text;
  for (const Json& element : value)
    text += (text.empty() ? "" : element.is_array() ? " | " : ", ") + plain_words(element);
  return text;
}

std::vector<std::string> fault_names(const Json& faults) {
  std::vector<std::string> found;
  Names names;
  for (const Json& fault : faults) {
    const auto given = fault.is_object() ? fault.find("name") : fault.end();
    const bool is_given = fault.is_object() && given != fault.end() && given->is_string();
    found.push_back(is_given ? given->get<std::string>() : names.usual(fault));
    names.take(found.back());
  }
  return found;
}

void keep_fault_names(Json& faults, const std::vector<std::string>& wanted) {
  Names names;
  for (std::size_t i = 0; i < faults.size(); ++i) {
    if (!faults[i].is_object()) continue;
    faults[i].erase("name");
    if (names.usual(faults[i]) != wanted[i]) faults[i]["name"] = wanted[i];
    names.take(wanted[i]);
  }
}

}  // namespace lockstep
