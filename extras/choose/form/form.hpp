// The options of `lockstep choose` as a form, which the native viewer and the site both draw.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "extras/choose/job_system.hpp"

namespace lockstep::choose {

struct Field {
  std::string key;
  std::string label;
  std::string help;
  std::string placeholder;           ///< what holds while it is empty
  std::vector<std::string> choices;  ///< suggestions; other text may be typed
  bool is_main = false;              ///< shown before "More"
  bool takes_file = false;
  bool takes_lines = false;
};

/// One for every option that describes the system.
const std::vector<Field>& form_fields();

struct Form {
  std::map<std::string, std::string> values;  ///< by key, as typed; none is empty
  MeasuredFiles measured;                     ///< from a link, in place of the files that `values` name

  /// Empty text clears the field.
  void set(const std::string& key, std::string_view text);
  std::string text_of(const std::string& key) const;
};

/// The question of the manual.
Form example_form();

struct TakenFiles {
  std::string notice;  ///< a line for each file: where it went, or why it was not taken
  bool has_problem = false;
};
/// A system file replaces the form. A file of measurements fills the field that its content and name suggest, or `key`
/// if that is given and the file comes alone. Of several files for one field none is taken.
TakenFiles take_files(Form& form, const std::vector<std::string>& paths, const std::string& key);

/// The "system" and "measured" of a link: lab/scenario/link/README.md.
Json json_of(const Form& form);

struct ReadForm {
  std::optional<Form> form;
  std::string problem;
};
ReadForm read_form(const Json& json);

}  // namespace lockstep::choose
