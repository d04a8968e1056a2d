// The script of a Lua lock: every change reruns the scenario, and an error is shown at its line.
#include <algorithm>

#include "viz/editor/lock_edits.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/panels/lab_panels.hpp"
#include "viz/shell/controls.hpp"

namespace lockstep::viz {
namespace {

class LuaPanel final : public Panel {
 public:
  explicit LuaPanel(LabDeskPtr lab) : lab_(std::move(lab)) {}
  [[nodiscard]] std::string_view name() const override { return "lua"; }
  [[nodiscard]] std::string_view title() const override { return "Lua"; }
  [[nodiscard]] Dock dock() const override { return Dock::below; }
  [[nodiscard]] bool tells_end() const override { return true; }
  [[nodiscard]] bool is_visible(const Model& /*model*/) const override { return is_open_ && has_script_; }

  void add_actions(ActionList& list) override {
    list.add(action::edit_lua, [this](Model& model) {
      is_open_ = true;
      if (!has_script_) use(model, last_script(), "");
    });
    list.add(action::new_lua, [this](Model& model) {
      model.stop_presenting();
      model.wishes.push_back({.kind = Wish::Action::open, .argument = std::string(new_scenario_path)});
      starts_at_opening_ = model.openings + 1;
    });
    list.add(action::set_lua,
             [this](Model& model, const std::string& text) { use(model, {.name = lock_.name, .text = text}, "lua"); });
    list.add(action::load_lua, [this](Model& model, const LuaLock& lock) {
      is_open_ = true;
      use(model, lock, "");
    });
  }

  void pump(Model& model) override {
    if (starts_at_opening_ == model.openings && lab_->current_run() == model.recording.get()) {
      starts_at_opening_.reset();
      is_open_ = true;
      lab_->apply(model, with_client);
      use(model, starter_lua_lock(), "");
      // The starter is none of the user's work.
      model.files.document.saved = lab_->branches().json();
    }
    const std::optional<LuaLock> lock = lab_->has_scenario() ? lua_lock_of(lab_->branches().json()) : std::nullopt;
    has_script_ = lock.has_value();
    if (lock && !std::exchange(is_typing_, false)) lock_ = *lock;
  }

  void draw(const Model& model, Ui& ui) override {
    if (button(ui, "lua/close", "Close")) is_open_ = false;
    ImGui::SameLine();
    // Two lines' room in any case, so that the text does not move while it is typed.
    const float text_top = ImGui::GetCursorPosY() + ui.em(2.3F);
    if (model.edited.problem.empty()) {
      ui.quiet(lock_.name + ": every change reruns the scenario. The API is in docs/reference/lua.md.");
    } else {
      ui.words(model.edited.problem, Face::small, ui.look.danger_text);
      ui.mark("lua/error");
    }
    ImGui::SetCursorPosY(std::max(text_top, ImGui::GetCursorPosY()));
    ImGui::BeginChild("script");
    draw_script(error_line(model.edited.problem, lock_), ui);
    ImGui::EndChild();
    ui.mark("lua/script");
  }

 private:
  /// The one that another lock has replaced, or else the starter.
  LuaLock last_script() const {
    const Branches& branches = lab_->branches();
    for (std::size_t at = branches.current(); at != 0;) {
      at = branches.nodes()[at].parent;
      if (const std::optional<LuaLock> lock = lua_lock_of(branches.nodes()[at].json)) return *lock;
    }
    return starter_lua_lock();
  }

  void use(Model& model, const LuaLock& lock, const std::string& gesture) {
    lab_->apply(
        model, [&](const Json& scenario) { return with_lua_lock(scenario, lock); }, gesture);
  }

  static int on_input(ImGuiInputTextCallbackData* data) {
    auto& panel = *static_cast<LuaPanel*>(data->UserData);
    if (data->EventFlag == ImGuiInputTextFlags_CallbackResize) {
      panel.buffer_.resize(static_cast<std::size_t>(data->BufTextLen));
      data->Buf = panel.buffer_.data();
    } else {
      panel.cursor_line_ = 1 + static_cast<std::size_t>(std::count(data->Buf, data->Buf + data->CursorPos, '\n'));
    }
    return 0;
  }

  /// The text field is as tall as its text and the panel scrolls, so that line numbers can stand beside it.
  void draw_script(std::optional<std::size_t> wrong_line, Ui& ui) {
    ui.fonts.ask_for(lock_.text);
    const WithFace mono(ui.fonts, Face::mono);
    const float line = ImGui::GetTextLineHeight(), gutter = ui.em(2.2F), pad = ImGui::GetStyle().FramePadding.y;
    const auto lines = 1 + static_cast<std::size_t>(std::count(lock_.text.begin(), lock_.text.end(), '\n'));
    const ImVec2 start = ImGui::GetCursorScreenPos(), room = ImGui::GetContentRegionAvail();
    const auto top_of = [&](std::size_t number) { return pad + static_cast<float>(number - 1) * line; };
    ImDrawList& list = *ImGui::GetWindowDrawList();
    for (std::size_t number = 1; number <= lines; ++number) {
      const float y = start.y + top_of(number);
      if (!ImGui::IsRectVisible({start.x, y}, {start.x + gutter, y + line})) continue;
      if (number == wrong_line) {
        list.AddRectFilled({start.x, y}, {start.x + room.x, y + line}, packed(ui.look.danger.faded(0.3)));
        ui.marks.mark("lua/error-line/" + std::to_string(number),
                      {.left = start.x, .top = y, .right = start.x + room.x, .bottom = y + line});
      }
      list.AddText({start.x, y}, packed(number == wrong_line ? ui.look.ink : ui.look.faint),
                   std::to_string(number).c_str());
    }
    const std::size_t line_before = cursor_line_;
    buffer_ = lock_.text;
    ImGui::SetCursorScreenPos({start.x + gutter, start.y});
    ImGui::PushStyleColor(ImGuiCol_FrameBg, vec(ui.look.ink.faded(0.05)));
    ui.focus().begin_field("lua/script");
    const bool is_changed = ImGui::InputTextMultiline(
        "##script", buffer_.data(), buffer_.capacity() + 1, {-1, std::max(room.y, top_of(lines + 2) + pad)},
        ImGuiInputTextFlags_AllowTabInput | ImGuiInputTextFlags_CallbackResize | ImGuiInputTextFlags_CallbackAlways,
        on_input, this);
    ImGui::PopStyleColor();
    ui.focus().end_field("lua/script", "Edit the script; Esc ends that", TabStop::Kind::editor);
    is_typing_ = ImGui::IsItemActive();
    if (is_changed && !compat::is_pressed(Key::escape, false)) {  // Esc would take back all that was typed
      lock_.text = buffer_;
      ui.ask(action::set_lua(lock_.text));
    }
    if (ImGui::IsItemDeactivated()) ui.ask(action::end_drag());
    if (is_typing_ && cursor_line_ != line_before) reveal(top_of(cursor_line_), line + pad);
    if (!is_typing_ && wrong_line && wrong_line != revealed_error_) reveal(top_of(*wrong_line), line + pad);
    revealed_error_ = wrong_line;
  }

  static void reveal(float top, float high) {
    ImGui::SetScrollY(std::min(top, std::max(ImGui::GetScrollY(), top + high - ImGui::GetWindowHeight())));
  }

  LabDeskPtr lab_;
  LuaLock lock_ = starter_lua_lock();
  std::string buffer_;
  bool is_open_ = false, has_script_ = false, is_typing_ = false;
  std::size_t cursor_line_ = 1;
  std::optional<std::size_t> revealed_error_;
  std::optional<std::uint64_t> starts_at_opening_;
};

}  // namespace

std::unique_ptr<Panel> make_lua_panel(LabDeskPtr lab) { return std::make_unique<LuaPanel>(std::move(lab)); }

}  // namespace lockstep::viz
