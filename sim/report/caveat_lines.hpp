// The caveats that a batch reports, and the line that it gives each.
#pragma once

#include "sim/analysis/caveats.hpp"
#include "sim/report/summary.hpp"
#include "sim/scenario/format/experiment_keys.hpp"

namespace lockstep {

inline std::vector<analysis::Caveat> unintended_caveats(const Summary& summary) {
  std::vector<analysis::Caveat> caveats = summary.caveats;
  std::erase_if(caveats, [](const analysis::Caveat& one) { return one.is_intended; });
  return caveats;
}

inline bool ignores_experiment(const Summary& summary) {
  return std::count(summary.warnings.begin(), summary.warnings.end(), experiment_note) > 0;
}

/// bob never acquired "job" ["never_acquired:bob"]
inline std::string caveat_line(const analysis::Caveat& caveat) {
  return caveat.text + (caveat.is_intended ? " (intended)" : " [" + declarations_of(caveat) + ']');
}

inline Json json_of_caveats(const std::vector<analysis::Caveat>& caveats) {
  Json all = Json::array();
  for (const analysis::Caveat& one : caveats)
    all.push_back(
        {{"kind", name_of(one.kind)}, {"subjects", one.subjects}, {"text", one.text}, {"intended", one.is_intended}});
  return all;
}

inline constexpr std::string_view how_to_declare =
    R"(If a caveat is intended, add its name to "expect": {"caveats": [...]}.)";

}  // namespace lockstep
