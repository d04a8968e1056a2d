#include "viz/web/page.hpp"

#include <backends/imgui_impl_opengl3.h>

#include <algorithm>
#include <utility>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/lessons.hpp"
#include "lab/scenario/link/link.hpp"
#include "viz/headless/rasteriser.hpp"
#include "viz/shell/accessibility.hpp"
#include "viz/shell/file_verdict.hpp"
#include "viz/shell/redraw.hpp"
#include "viz/web/browser.hpp"

namespace lockstep::viz {

/// As web/site/viewer.js knows it.
static const char* name_for_page(HostRequest request) {
  switch (request) {
    case HostRequest::full_screen:
      return "full-screen";
    case HostRequest::upload:
      return "upload";
    case HostRequest::home:
      return "home";
    case HostRequest::advice:
      return "choose";
    case HostRequest::next_puzzle:
      return "next-puzzle";
    case HostRequest::none:
      break;
  }
  return "";
}

BrowserPage::BrowserPage(float scale, Theme theme)
    : fonts_(ImGui::GetIO(), find_fonts(""), letters_for(std::clamp(scale, 0.5F, 4.0F))),
      app_(fonts_),
      errands_(app_, [this] {
        const ImDrawData* const drawn = ImGui::GetDrawData();
        return drawn == nullptr
                   ? std::string()
                   : png_of(rasterise(*drawn, *ImGui::GetIO().Fonts, Look(app_.model.display.theme).ground));
      }) {
  ImGuiIO& io = ImGui::GetIO();
  io.IniFilename = nullptr;
  io.ClipboardUserData = &clipboard_;
  io.GetClipboardTextFn = [](void* text) { return static_cast<std::string*>(text)->c_str(); };
  io.SetClipboardTextFn = [](void*, const char* text) { browser_copy(text); };
  compat::map_keys(io);
  ImGui_ImplOpenGL3_Init("#version 300 es");
  app_.model.display.theme = theme;
  app_.model.host.catalogue = catalogue;
  app_.model.host.has_address = true;
  errands_.on_saved = [](const std::string& path) { browser_download(path.c_str()); };
}

bool BrowserPage::frame(int width, int height, double seconds) {
  const bool was_busy = errands_.is_busy();
  app_.model.host_request = HostRequest::none;  // the page has read it in status()
  errands_.work();
  ImGuiIO& io = ImGui::GetIO();
  io.DisplaySize = {static_cast<float>(width), static_cast<float>(height)};
  seconds = std::clamp(seconds, 1e-4, 0.1);
  io.DeltaTime = static_cast<float>(seconds);
  ImGui_ImplOpenGL3_NewFrame();
  if (fonts_.add_glyphs(io)) {
    on_screen_.clear();
#if IMGUI_VERSION_NUM < 19200
    ImGui_ImplOpenGL3_DestroyFontsTexture();
    ImGui_ImplOpenGL3_CreateFontsTexture();
#endif
  }
  ImGui::NewFrame();
  app_.frame(io.DisplaySize.x, io.DisplaySize.y, seconds);
  ImGui::Render();
  const Colour ground = Look(app_.model.display.theme).ground;
  if (std::string drawn = frame_bytes(*ImGui::GetDrawData(), ground, width, height); drawn != on_screen_) {
    on_screen_ = std::move(drawn);
    browser_clear_canvas(ground.red, ground.green, ground.blue);
    ImGui_ImplOpenGL3_RenderDrawData(ImGui::GetDrawData());
  }
  return was_busy || errands_.is_busy() || app_.is_moving() || has_pending_input() || !app_.model.wishes.empty();
}

void BrowserPage::key(Key key, Modifiers held, bool is_down) {
  compat::set_modifiers(ImGui::GetIO(), held);
  if (key == Key::none) return;
  compat::set_key(ImGui::GetIO(), key, is_down);
  if (is_down) app_.tell_key({key, held});
}

void BrowserPage::open_fragment(const std::string& fragment) {
  const std::string name = fragment.substr(std::min<std::size_t>(1, fragment.size()));
  if (has_link(fragment)) return errands_.open(fragment);
  if (name == "new") return app_.model.open_new_scenario();
  if (name.empty()) return errands_.open(topics_of(catalogue).front().files.front());
  if (const std::optional<std::string> file = story_named(name, catalogue)) return errands_.open(*file);
  app_.model.fail("The address names no scenario of the catalogue, and is no link.\n");
}

void BrowserPage::set_drafts(const Json& drafts) {
  Model& model = app_.model;
  model.drafts.earlier.clear();
  model.drafts.times.clear();
  for (const Json& draft : drafts) {
    const std::string& line = model.drafts.earlier.emplace_back(draft.value("text", ""));
    if (const std::string time = draft.value("time", ""); !time.empty()) model.drafts.times[line] = time;
  }
}

std::string BrowserPage::status() {
  Model& model = app_.model;
  Json status = {{"busy", errands_.is_busy()}, {"notice", model.notice}, {"typing", ImGui::GetIO().WantTextInput}};
  if (model.status == Status::failed) status["problems"] = model.problems;
  if (model.status == Status::showing) {
    status["name"] = model.recording->scenario.name;
    status["title"] = title_of(model);
    const FileVerdict of_file = file_verdict(model);
    const std::string unmet = of_file.result == analysis::TestResult::held ? "" : of_file.label + ". ";
    status["verdict"] = !model.screens.is_on_run() ? model.experiment.answer
                        : model.hides_end()        ? ""
                                                   : unmet + model.recording->conclusion_with_warning();
    status["digest"] =
        to_hex((model.screens.is_on_comparison() ? model.shown_run() : *model.whole_run()).trace().digest());
    status["cursor"] = model.cursor.at.ns();
    status["unsaved"] = model.edited.has_unsaved_edits;
  }
  if (model.screens.is_presenting() || model.is_scheduling())
    status["sentence"] = model.is_scheduling() ? model.by_hand.sentence : app_.presenter().sentence();
  status["solved"] = model.by_hand.is_puzzle_solved;
  status["request"] = name_for_page(model.host_request);
  status.update(accessible_content(app_));
  status["openings"] = model.openings;
  status["isOpening"] = errands_.is_opening();
  status["address"] = model.address.fragment;
  status["draft"] = model.drafts.current;
  status["earlierDrafts"] = model.drafts.earlier;
  return status.dump(-1, ' ', false, Json::error_handler_t::replace);
}

}  // namespace lockstep::viz
