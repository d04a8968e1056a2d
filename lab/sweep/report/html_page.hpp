// What the pages for a browser have in common: self-contained, without scripts, readable on dark and on light screens.
// The answer stands on top, then one picture, the table, what was assumed, and how to repeat it.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lab/scenario/format/settings.hpp"

namespace lockstep {

/// Up to the picture.
std::string html_opening(const std::string& title, const std::string& answer, const std::vector<std::string>& warnings);
std::string html_closing();

/// Titles are text, cells hold HTML; the first `words` columns stand to the left.
std::string html_table(std::string_view caption, const std::vector<std::string>& titles,
                       const std::vector<std::vector<std::string>>& rows, std::size_t words);
/// `runs` is a sentence about how many there were.
std::string html_assumptions(const std::vector<SettingLine>& lines, const std::string& runs);
std::string html_command(const std::string& command);
/// Folded until somebody wants it.
std::string html_details(std::string_view summary, const std::string& content);
/// A picture that a small screen moves sideways.
std::string scrolling(const std::string& svg);

}  // namespace lockstep
