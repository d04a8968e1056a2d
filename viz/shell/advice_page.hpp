// The page "Which TTL do I need?". The viewer has a place for it, and a program with the advice supplies it.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "viz/shell/panel.hpp"

namespace lockstep::viz {

class AdvicePage {
 public:
  virtual ~AdvicePage() = default;

  /// Fills the form and asks.
  virtual void open_link(const std::string& link) = 0;
  /// Measurements, or pasted code.
  virtual void take_files(const std::vector<std::string>& paths) = 0;
  virtual void draw(Model& model, Ui& ui, const Area& area) = 0;
  /// The choices of a field, if they are open.
  virtual void draw_menu(const Model& model, Ui& ui) = 0;
  virtual bool is_busy() const = 0;
};

struct AdviceProvider {
  std::unique_ptr<AdvicePage> (*make_page)() = nullptr;
  bool (*is_link)(std::string_view text) = nullptr;
};

/// Before the first App is made.
void register_advice(AdviceProvider provider);

/// Null if none is registered.
std::unique_ptr<AdvicePage> make_advice_page();
bool is_advice_link(std::string_view text);
/// Also in a browser, where it is a page of the site.
bool has_advice();

}  // namespace lockstep::viz
