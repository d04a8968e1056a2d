// What the page's script calls: web/site/program.d.ts declares the same functions.
#include <fmt/format.h>

#include <memory>

#include "lab/scenario/format/catalogue.hpp"
#include "lab/scenario/format/reader.hpp"
#include "lab/scenario/run.hpp"
#include "viz/web/browser.hpp"
#include "viz/web/page.hpp"

namespace lockstep::viz {
namespace {

std::unique_ptr<BrowserPage>& the_page() {
  static std::unique_ptr<BrowserPage> page;
  return page;
}

/// Valid until the next call.
const char* returned(std::string text) {
  static std::string kept;
  kept = std::move(text);
  return kept.c_str();
}

}  // namespace

extern "C" {

bool page_start(float scale, bool is_dark) {
  if (!browser_open_canvas()) return false;
  ImGui::CreateContext();
  the_page() = std::make_unique<BrowserPage>(scale, is_dark ? Theme::dark : Theme::light);
  return true;
}

bool page_frame(int width, int height, double seconds) { return the_page()->frame(width, height, seconds); }

void page_pointer(float x, float y) { compat::move_pointer(ImGui::GetIO(), x, y); }
void page_button(int button, bool is_down) { compat::set_button(ImGui::GetIO(), button, is_down); }
void page_wheel(float x, float y) { compat::turn_wheel(ImGui::GetIO(), x, y); }
void page_key(int key, bool is_down, bool ctrl, bool shift, bool alt) {
  the_page()->key(static_cast<Key>(key), {.ctrl = ctrl, .shift = shift, .alt = alt}, is_down);
}
void page_text(const char* text) { ImGui::GetIO().AddInputCharactersUTF8(text); }
void page_clipboard(const char* text) { the_page()->set_clipboard(text); }

void page_open_fragment(const char* fragment) { the_page()->open_fragment(fragment); }
void page_open_file(const char* path) { the_page()->open_file(path); }
void page_set_drafts(const char* drafts) { the_page()->set_drafts(Json::parse(drafts, nullptr, false)); }
bool page_perform(const char* action, const char* argument) { return the_page()->app().perform(action, argument); }

const char* page_status() { return returned(the_page()->status()); }

/// Its left, top, right and bottom as JSON; null if it is not on the screen.
const char* page_control(const char* name) {
  const Control* const control = the_page()->app().marks().find(name);
  if (control == nullptr) return "null";
  const Area& area = control->area;
  return returned(fmt::format("[{},{},{},{}]", area.left, area.top, area.right, area.bottom));
}

/// Of a catalogue scenario that is run so many times, without a picture and without yielding; empty: there is none.
const char* page_digest(const char* name, int runs) {
  const ReadResult read = read_scenario_file(story_named(name, BrowserPage::catalogue).value_or(""));
  std::string digest;
  for (int i = 0; i < runs && read.scenario; ++i) digest = to_hex(run(*read.scenario).trace.digest());
  return returned(digest);
}
}

}  // namespace lockstep::viz
