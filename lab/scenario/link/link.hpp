// A view as the fragment of a URL: a stored format, which lab/scenario/link/README.md defines.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "lab/input/json_text.hpp"

namespace lockstep {

/// Of a fragment. The view in it is limited like a scenario file.
inline constexpr std::size_t link_bytes_max = std::size_t{256} << 10;

struct EncodedLink {
  std::optional<std::string> fragment;  ///< "#v1.eNq..."
  std::string problem;
};
/// `view` is a view file's JSON; its "scenario" is a name from the catalogue, or the scenario itself.
/// It refuses whatever decode_link would.
EncodedLink encode_link(const Json& view);

struct DecodedLink {
  std::optional<Json> view;
  std::string problem;
};
/// `text` is a fragment or a whole URL, with any text around it. The scenario and the edits are not read yet: see
/// apply_edits and named_file.
DecodedLink decode_link(std::string_view text);

/// Whether the text has the beginning of a link of any version.
bool has_link(std::string_view text);

}  // namespace lockstep
