// A client's steps and its lock's script, with the lines at which it is.
#include <fmt/format.h>

#include "viz/schedule/schedule_parts.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

/// The indices of at most so many lines around the current one.
std::pair<std::size_t, std::size_t> lines_in_view(const schedule::Listing& listing, std::size_t most) {
  const std::size_t count = std::min(most, listing.lines.size());
  const auto current = static_cast<std::size_t>(std::max(listing.current, 1) - 1);
  const std::size_t first = std::min(current - std::min(current, count / 2), listing.lines.size() - count);
  return {first, first + count};
}

void draw_steps_in_a_row(Ui& ui, const schedule::Listing& steps, Colour colour) {
  constexpr std::size_t steps_max = 9;
  const float right = ImGui::GetCursorScreenPos().x + ImGui::GetContentRegionAvail().x;
  const auto [first, end] = lines_in_view(steps, steps_max);
  for (std::size_t i = first; i < end; ++i) {
    const std::string text = ui.fonts.drawable(steps.lines[i].substr(steps.lines[i].find_first_not_of(' ')));
    const float wide = ui.metrics.width(Face::text, text) + ui.em(0.6F);
    if (i > first && ImGui::GetItemRectMax().x + ui.em(0.3F) + wide < right) ImGui::SameLine(0, ui.em(0.3F));
    const ImVec2 at = ImGui::GetCursorScreenPos();
    ImGui::Dummy({wide, ui.em(1.45F)});
    const bool is_current = static_cast<int>(i) + 1 == steps.current;
    ImDrawList& list = *ImGui::GetWindowDrawList();
    if (is_current) list.AddRectFilled(at, ImGui::GetItemRectMax(), packed(colour));
    list.AddRect(at, ImGui::GetItemRectMax(), packed(ui.look.hairline));
    list.AddText({at.x + ui.em(0.3F), at.y + ui.em(0.15F)}, packed(is_current ? Look::ink_on(colour) : ui.look.quiet),
                 text.c_str());
  }
}

/// Where room is short, the last lines without a value go, so that the next client's values stay in view.
std::vector<std::size_t> lines_of_call_in_view(const schedule::Listing& call, std::size_t most) {
  std::vector<std::size_t> shown;
  for (std::size_t i = call.lines.size(); i-- > 0;)
    if (shown.size() + i < most || !call.values[i].empty() || static_cast<int>(i) + 1 == call.current)
      shown.insert(shown.begin(), i);
  return shown;
}

/// A text's size, and the width at which to wrap it. That is 0 if it fits, since Dear ImGui wraps slowly.
std::pair<ImVec2, float> wrapped_size(ImFont& font, float size, const std::string& text, float wide) {
  const ImVec2 unwrapped = font.CalcTextSizeA(size, FLT_MAX, 0, text.c_str());
  if (unwrapped.x <= wide) return {unwrapped, 0.0F};
  return {font.CalcTextSizeA(size, FLT_MAX, wide, text.c_str()), wide};
}

/// Each value follows its line, or stands below it if both do not fit.
void draw_open_call(Ui& ui, const schedule::Listing& call, std::size_t code_lines_max, Colour colour) {
  const std::vector<std::size_t> shown = lines_of_call_in_view(call, code_lines_max);
  ui.words(call.title + (shown.size() < call.lines.size() ? ", in part:" : ":"), Face::small, ui.look.quiet);
  const float wide = std::max(ImGui::GetContentRegionAvail().x, ui.em(4));
  const float size = code_line_height(ui, wide), gap = ui.em(0.8F);
  ImFont* const mono = ui.fonts.of(Face::mono);
  ImFont* const strong = ui.fonts.of(Face::strong);
  const float value_size = ui.fonts.size(Face::strong);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImVec2 top = ImGui::GetCursorScreenPos();
  float y = top.y;
  for (const std::size_t i : shown) {
    const std::string text = ui.fonts.drawable(call.lines[i]), value = ui.fonts.drawable(call.values[i]);
    const auto [left, left_wrap] = wrapped_size(*mono, size, text, wide);
    const auto [right, right_wrap] = wrapped_size(*strong, value_size, value, wide - gap);
    const float below = value.empty() || left.x + gap + right.x <= wide ? 0 : left.y;
    const float high = std::max(left.y, below + right.y);
    if (static_cast<int>(i) + 1 == call.current)
      list.AddRectFilled({top.x, y}, {top.x + wide, y + high}, packed(ui.look.fill(colour)));
    list.AddText(mono, size, {top.x, y}, packed(ui.look.ink), text.c_str(), nullptr, left_wrap);
    list.AddText(strong, value_size, {top.x + gap + (below > 0 ? 0 : left.x), y + below}, packed(ui.look.ink),
                 value.c_str(), nullptr, right_wrap);
    y += high;
  }
  ImGui::Dummy({wide, y - top.y});
}

}  // namespace

float code_line_height(const Ui& ui, float width) {
  const float usual = ui.fonts.size(Face::mono);
  return std::clamp(width / 28, usual, 1.3F * usual);
}

void draw_listing(Ui& ui, const schedule::Listing& listing, std::size_t code_lines_max, Colour colour) {
  constexpr std::size_t line_bytes_max = 300;
  const WithFace with(ui.fonts, Face::mono);
  const float wide = ImGui::GetContentRegionAvail().x, margin = ui.em(listing.lines.size() > 99 ? 2.0F : 1.5F);
  const float room = std::max(wide - margin, ui.em(4));
  const float size = code_line_height(ui, wide);
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImVec2 top = ImGui::GetCursorScreenPos();
  float y = top.y;
  const auto [first, end] = lines_in_view(listing, code_lines_max);
  for (std::size_t i = first; i < end; ++i) {
    const std::string text = ui.fonts.drawable(listing.lines[i].substr(0, line_bytes_max));
    const auto [extent, wrap] = wrapped_size(*ImGui::GetFont(), size, text, room);
    const float high = extent.y;
    if (static_cast<int>(i) + 1 == listing.current)
      list.AddRectFilled({top.x, y}, {top.x + wide, y + high}, packed(ui.look.fill(colour)));
    list.AddText(ImGui::GetFont(), size, {top.x, y}, packed(ui.look.quiet), fmt::format("{:2}", i + 1).c_str());
    list.AddText(ImGui::GetFont(), size, {top.x + margin, y}, packed(ui.look.ink), text.c_str(), nullptr, wrap);
    y += high;
  }
  ImGui::Dummy({wide, y - top.y});
}

void draw_client_code(ScheduleDesk& desk, Ui& ui, const schedule::ClientCode& code, std::size_t lua_lines) {
  const stage::Walkthrough& run = *desk.run();
  const Colour colour = ui.look.client(run.cast.colour_of(code.client));
  const std::string name(run.recording->trace().name_of(code.client));
  std::vector<schedule::Move> moves = desk.situation().moves.at(code.client);
  std::erase_if(moves, [](const schedule::Move& move) { return move.kind > schedule::Move::Kind::restart; });
  ImGui::AlignTextToFramePadding();
  ui.words(name, Face::strong, ui.look.ink);
  draw_moves(desk, ui, moves, name);
  if (code.steps.lines.empty()) ui.quiet("It takes jobs, and has no steps of its own.");
  const bool has_lock_code = !code.lua.lines.empty() || !code.call.lines.empty();
  if (has_lock_code || lua_lines <= 1) draw_steps_in_a_row(ui, code.steps, colour);
  if (!code.fence.empty()) ui.words(code.fence, Face::strong, ui.look.ink);
  if (!code.call.lines.empty()) return draw_open_call(ui, code.call, lua_lines > 1 ? lua_lines - 1 : SIZE_MAX, colour);
  if (!has_lock_code && lua_lines > 1) return draw_listing(ui, code.steps, lua_lines + 1, colour);
  if (lua_lines > 1 || code.lua.current > 0) draw_listing(ui, code.lua, lua_lines, colour);
}

}  // namespace lockstep::viz
