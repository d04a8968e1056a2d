// JSON as the fragment of a URL, "#v1.eNq...": what links of every kind share. lab/scenario/link/README.md defines it.
#pragma once

#include "lab/scenario/link/link.hpp"

namespace lockstep {

struct FragmentKind {
  char letter = 0;           ///< after the "#"
  std::string_view content;  ///< what messages call the JSON
};

EncodedLink encode_fragment(FragmentKind kind, const Json& json);
/// `text` is a fragment or a whole URL, with any text around it.
DecodedLink decode_fragment(FragmentKind kind, std::string_view text);
/// Of any version.
bool has_fragment(FragmentKind kind, std::string_view text);

}  // namespace lockstep
