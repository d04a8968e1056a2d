// How a batch reports caveats.
#pragma once

#include "lab/analysis/caveats.hpp"

namespace lockstep {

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
