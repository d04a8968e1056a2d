// A page of plain text: headings, paragraphs and tables that fit the terminal.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "lab/report/console.hpp"

namespace lockstep {

/// Whether a part of a page is on a brief console.
enum class Shown : unsigned char { always, if_room, in_details };

class TextPage {
 public:
  TextPage(const Console& console, std::size_t columns) : console_(console), width_(columns) {}

  /// After an empty line, unless it is the first.
  void heading(std::string_view text);
  void line(std::string_view text) { text_ += "  " + std::string(text) + '\n'; }
  void raw(std::string_view text) { text_ += std::string(text) + '\n'; }
  void paragraph(std::string_view text) { hanging("", text); }
  /// The first line begins with `label`, the others below its end.
  void hanging(std::string_view label, std::string_view text);
  /// Columns as wide as their widest cell, the first `words` of them to the left and numbers to the right. What does not
  /// fit beside each other follows below, with the first `words` columns again.
  /// Needs: a cell for each title in every row.
  void table(const std::vector<std::string>& titles, const std::vector<std::vector<std::string>>& rows,
             std::size_t words);
  /// Lines that have their ends.
  void append(std::string_view text) { text_ += text; }
  /// A command with what it is for. One that is longer than a line is saved as a script, or else replaced by `instead`.
  void command(std::string_view label, std::string_view text, std::string_view instead);

  /// Begins a part. On a brief console the last parts that are `if_room` go until the page has `screen_lines`.
  void part(Shown shown) { parts_.push_back({text_.size(), shown}); }
  Shown shown() const { return parts_.back().shown; }
  /// What replaces the present part if the page is too long without the optional parts. Each call adds a shorter one.
  void shorter(std::string text) { parts_.back().shorter.push_back(std::move(text)); }
  /// `brief`, if the console is brief and there is one.
  std::string wording(const std::string& text, const std::string& brief) const { return console_.is_brief && !brief.empty() ? brief : text; }
  /// An empty page of the same width, for shorter().
  TextPage draft() const { return {console_, width_}; }
  const std::string& text() const { return text_; }
  std::string take();

 private:
  const Console& console_;
  std::size_t width_;
  std::string text_;
  struct Part {
    std::size_t begin;
    Shown shown;
    std::vector<std::string> shorter{};
  };
  std::vector<Part> parts_ = {{0, Shown::always}};
};

/// How wide a page is that nobody has a terminal for, and the most that is pleasant to read.
inline constexpr std::size_t page_width = 80;
inline constexpr std::size_t page_width_max = 100;
inline constexpr std::size_t screen_lines = 30;
std::size_t page_width_of(const Console& console);

}  // namespace lockstep
