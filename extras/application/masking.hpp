// Keeps secrets out of a saved failure. Once found, a secret is masked wherever it stands, also without its name.
#pragma once

#include <map>

#include "extras/application/record.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep::application {

/// Writes "[secret 1]", "[secret 2]", ..., which tell equal values from different ones and reveal nothing else.
class Mask {
 public:
  explicit Mask(Secrets secrets = {});

  /// Also masks a secret whose signs are escaped, and what is left of a secret where the text was cut.
  std::string operator()(std::string_view text);

 private:
  Secrets secrets_;
  std::multimap<char, std::string> encodable_;  // those with signs, by their first letter or digit
  std::map<std::string, std::size_t> numbers_;
};

/// Those of the environment, of the run, and of the lines of source code that it names.
Secrets secrets_of(const RunRecord& run);
/// The texts for people in the result of `saved_steps`.
void mask_steps(Json& saved, Mask& mask);

}  // namespace lockstep::application
