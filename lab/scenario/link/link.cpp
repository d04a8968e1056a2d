#include "lab/scenario/link/link.hpp"

#include "lab/scenario/format/json_cursor.hpp"
#include "lab/scenario/link/fragment.hpp"
#include "lab/scenario/link/untrusted.hpp"

namespace lockstep {
namespace {

constexpr FragmentKind view_fragment{.letter = 'v', .content = "view"};

std::string problem_of_linked_view(const Json& view) {
  if (std::string problem = problem_of_view(view); !problem.empty()) return problem;
  const Json& scenario = view.at("scenario");
  if (scenario.is_string() && !is_name(scenario.get_ref<const std::string&>()))
    return "/scenario: expected a name from the catalogue or a scenario, found " + describe(scenario);
  const std::string file = named_file(view);
  return file.empty() ? "" : file + " names a file, which a link cannot have";
}

}  // namespace

EncodedLink encode_link(const Json& view) {
  EncodedLink link = encode_fragment(view_fragment, view);
  if (!link.fragment) return link;
  if (DecodedLink decoded = decode_link(*link.fragment); !decoded.view)
    return {std::nullopt, std::move(decoded.problem)};
  return link;
}

DecodedLink decode_link(std::string_view text) {
  DecodedLink link = decode_fragment(view_fragment, text);
  if (!link.view) return link;
  if (const std::string problem = problem_of_linked_view(*link.view); !problem.empty())
    return {std::nullopt, "the link's view: " + problem};
  return link;
}

bool has_link(std::string_view text) { return has_fragment(view_fragment, text); }

}  // namespace lockstep
