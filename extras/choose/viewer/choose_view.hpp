// "Which TTL do I need?" in the native viewer: the form of `lockstep choose`, and its answer. It takes the whole
// window.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "extras/choose/form/form_answer.hpp"
#include "viz/rerun/latest.hpp"
#include "viz/shell/advice_page.hpp"

namespace lockstep::viz {

/// The advice names the flags of `lockstep choose`, such as --pause. A form has fields in their place.
std::string with_field_labels(std::string text);

/// For register_advice().
AdviceProvider choose_provider();

class ChooseView final : public AdvicePage {
 public:
  void open_link(const std::string& link) override;
  void take_files(const std::vector<std::string>& paths) override;
  void draw(Model& model, Ui& ui, const Area& area) override;
  void draw_menu(const Model& model, Ui& ui) override;
  bool is_busy() const override { return is_asking_; }

  const choose::Form& form() const { return form_; }
  /// Null until there is one.
  const choose::FormAnswer* answer() const { return answer_.get(); }

 private:
  struct Report {
    std::size_t configurations = 0;
    std::shared_ptr<const choose::FormAnswer> answer;  ///< null: it is still searching
  };

  void ask();
  void open_choices(Model& model, const choose::Field& field);
  void take_report();
  void draw_field(Model& model, Ui& ui, const choose::Field& field);
  void draw_form(Model& model, Ui& ui);
  void draw_result(Model& model, Ui& ui);

  choose::Form form_;
  std::string menu_field_;  // the key of the field whose choices were opened last
  choose::Form asked_;
  std::shared_ptr<const choose::FormAnswer> answer_;
  std::string details_;
  std::string notice_;
  std::string hovered_file_field_;
  std::size_t configurations_ = 0;
  bool is_asking_ = false;
  bool shows_all_fields_ = false;
  bool shows_details_ = false;
  Latest<Report> search_;
};

}  // namespace lockstep::viz
