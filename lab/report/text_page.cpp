#include "lab/report/text_page.hpp"

#include <fmt/format.h>

#include <algorithm>

#include "lab/report/table.hpp"

namespace lockstep {

void TextPage::heading(std::string_view text) {
  if (!text_.empty()) text_ += '\n';
  text_ += styled(console_, Style::strong, text) + '\n';
}

void TextPage::hanging(std::string_view label, std::string_view text) {
  const std::size_t indent = 2 + columns_of(label);
  const std::vector<std::string> lines = wrapped(plain(text), width_ > indent + 20 ? width_ - indent : 20);
  std::string prefix = "  " + std::string(label);
  for (const std::string& each : lines) {
    text_ += prefix + each + '\n';
    prefix = std::string(indent, ' ');
  }
}

void TextPage::table(const std::vector<std::string>& titles, const std::vector<std::vector<std::string>>& rows,
                     std::size_t words) {
  constexpr std::size_t between = 2;
  std::vector<Column> columns;
  for (std::size_t i = 0; i < titles.size(); ++i) {
    Column column{.heading = titles[i], .width = columns_of(titles[i]), .align = i < words ? Align::left : Align::right};
    for (const std::vector<std::string>& row : rows) column.width = std::max(column.width, columns_of(row[i]));
    columns.push_back(column);
  }
  std::size_t names = between;
  for (std::size_t i = 0; i < words; ++i) names += columns[i].width + between;
  for (std::size_t first = words, next = words; first < titles.size(); first = next) {
    std::size_t taken = names;
    while (next < titles.size() && (next == first || taken + columns[next].width <= width_))
      taken += columns[next++].width + between;
    const auto part = [&](const auto& all) {
      auto some = std::vector(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(words));
      some.insert(some.end(), all.begin() + static_cast<std::ptrdiff_t>(first),
                  all.begin() + static_cast<std::ptrdiff_t>(next));
      return some;
    };
    const Table table(part(columns));
    if (first > words) text_ += '\n';
    line(styled(console_, Style::strong, table.heading()));
    for (const std::vector<std::string>& row : rows) line(table.row(part(row)));
  }
}

void TextPage::command(std::string_view label, std::string_view text, std::string_view instead) {
  const std::size_t room = std::max(width_, page_width);
  const std::string saved = columns_of(text) > room && console_.save_command != nullptr ? console_.save_command(text) : "";
  if (!saved.empty()) text = saved;
  if (saved.empty() && columns_of(text) > room)
    hanging(label, instead);
  else if (2 + columns_of(label) + columns_of(text) <= room)
    line(std::string(label) + plain(text));
  else
    append("  " + std::string(label.substr(0, label.find_last_not_of(' ') + 1)) + '\n' + (columns_of(text) + 2 <= room ? "  " : "") + plain(text) + '\n');
}

std::string TextPage::take() {
  if (!console_.is_brief) return std::move(text_);
  struct Kept {
    std::string text;
    bool is_needed;
    std::vector<std::string> shorter{};
    std::size_t lines() const { return static_cast<std::size_t>(std::count(text.begin(), text.end(), '\n')); }
  };
  std::vector<Kept> kept;
  for (std::size_t i = 0; i < parts_.size(); ++i) {
    const std::size_t end = i + 1 < parts_.size() ? parts_[i + 1].begin : text_.size();
    if (parts_[i].shown != Shown::in_details)
      kept.push_back({text_.substr(parts_[i].begin, end - parts_[i].begin), parts_[i].shown == Shown::always, parts_[i].shorter});
  }
  const auto joined = [&kept] {
    Kept all{};
    for (const Kept& one : kept) all.text += one.text;
    return all;
  };
  // A narrow terminal gets the same answer, in more lines.
  const std::size_t room = screen_lines * std::max(width_, page_width) / width_ - 1;
  const auto needed = [&kept] {
    std::size_t sum = 0;
    for (const Kept& one : kept) sum += one.is_needed ? one.lines() : 0;
    return sum;
  };
  for (Kept& one : kept)
    for (auto text = one.shorter.begin(); text != one.shorter.end() && needed() > room; ++text) one.text = *text;
  for (auto one = kept.rbegin(); one != kept.rend() && joined().lines() > room; ++one)
    if (!one->is_needed) one->text.clear();
  while (joined().lines() > room) {
    std::string& longest =
        std::max_element(kept.begin(), kept.end(), [](const Kept& a, const Kept& b) { return a.lines() < b.lines(); })->text;
    for (int i = 0; i < 2 && !longest.empty(); ++i) longest.erase(longest.rfind('\n', longest.size() - 2) + 1);
    if (longest.empty()) continue;
    longest += "  ...\n";
  }
  return joined().text + styled(console_, Style::faint, "Add --details for the rest.") + '\n';
}

std::size_t page_width_of(const Console& console) {
  return std::min(console.width.value_or(page_width), page_width_max);
}

}  // namespace lockstep
