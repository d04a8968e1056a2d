#include "extras/choose/form/form_link.hpp"

#include <filesystem>

#include "lab/input/typed_values.hpp"
#include "lab/scenario/link/fragment.hpp"
#include "lab/scenario/link/untrusted.hpp"

namespace lockstep::choose {
namespace {

constexpr FragmentKind system_fragment{.letter = 's', .content = "system"};
/// Chat and mail programs cut longer ones.
constexpr std::size_t exact_link_bytes_max = 8000;

void round_up_to_three_digits(Measurements& measured) {
  std::vector<Duration> values = *measured.distribution.values();
  for (Duration& value : values) {
    std::int64_t unit = 1;
    while (value.count() / unit >= 1000) unit *= 10;
    value = Duration((value.count() + unit - 1) / unit * unit);
  }
  measured.distribution = Distribution::empirical(std::move(values));
}

bool names_file(const std::string& text) {
  if (parse_typed_distribution(text).value) return false;
  const Json structured = text.starts_with('{') ? value_of_text(text) : Json();
  return !structured.is_object() || !named_file(structured).empty();
}

}  // namespace

FormLink link_of_form(Form form) {
  for (const auto& [key, file] : form.measured) {
    for (const char* detail : {"_column", "_unit", "_decimal"}) form.values.erase(key + detail);
    form.values[key] = std::filesystem::path(form.values[key]).filename().string();
    if (!file.measurements) form.values.erase(key);
  }
  std::erase_if(form.measured, [](const auto& file) { return !file.second.measurements; });
  EncodedLink link = encode_fragment(system_fragment, json_of(form));
  std::string note = "The link carries the form.";
  if (!form.measured.empty())
    note = "The link carries the form and the durations read from your files, but not the files.";
  if (!form.measured.empty() && (!link.fragment || link.fragment->size() > exact_link_bytes_max)) {
    for (auto& [key, file] : form.measured)
      if (file.measurements) round_up_to_three_digits(*file.measurements);
    link = encode_fragment(system_fragment, json_of(form));
    note += " They are rounded up to three digits, so its numbers may differ a little.";
  }
  const std::string problem = link.fragment ? open_form_link(*link.fragment).problem : link.problem;
  if (!problem.empty()) return {"", "There is no link: " + problem + "."};
  return {link.fragment.value_or(""), note};
}

ReadForm open_form_link(std::string_view text) {
  const DecodedLink link = decode_fragment(system_fragment, text);
  if (!link.view) return {std::nullopt, link.problem};
  ReadForm read = read_form(*link.view);
  if (!read.form) return {std::nullopt, "the link's system: " + read.problem};
  for (const Field& field : form_fields()) {
    const std::string value = read.form->text_of(field.key);
    if (field.takes_file && !value.empty() && !read.form->measured.contains(field.key) && names_file(value))
      return {std::nullopt, "/" + field.key + " names a file, which a link cannot have"};
  }
  return read;
}

bool has_form_link(std::string_view text) { return has_fragment(system_fragment, text); }

}  // namespace lockstep::choose
