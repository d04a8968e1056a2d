// Where a command writes to, and what the place can show. Commands never touch std::cout, so a test can run
// one with string streams, and colour, width and progress are decided once.
#pragma once

#include <cstddef>
#include <iosfwd>
#include <optional>
#include <string>
#include <string_view>

namespace lockstep {

struct Console {
  std::ostream& out;  ///< results
  std::ostream& err;  ///< progress and diagnostics
  bool out_is_terminal = false;
  bool err_is_terminal = false;
  bool colour = false;               ///< on `out`
  std::optional<std::size_t> width;  ///< columns of `out`; nothing when it is no terminal and COLUMNS is not set
  bool is_brief = false;             ///< an answer has to fit one screen: see TextPage::part
  /// Saves a command as a script, and returns a short one that runs it; empty: that failed. May be null.
  std::string (*save_command)(std::string_view command) = nullptr;
};

/// Standard output and error of this program. Honours NO_COLOR (no-color.org), TERM=dumb and COLUMNS.
Console standard_console();

/// The console of a command that has the flag --details.
inline Console brief_unless(bool has_details, Console console) {
  console.is_brief = !has_details;
  return console;
}

enum class Style : unsigned char { plain, good, bad, strong, faint };

/// `text` in that style where the console shows colours, and as it is elsewhere.
std::string styled(const Console& console, Style style, std::string_view text);

}  // namespace lockstep
