// Keeps AddressState::fragment: a short name for what is shipped or new, and else a link. It draws nothing.
#include <tuple>

#include "lab/scenario/link/link.hpp"
#include "viz/editor/experiment/file_form.hpp"
#include "viz/editor/process_edits.hpp"
#include "viz/panels/lab_panels.hpp"

namespace lockstep::viz {
namespace {

class AddressPanel final : public Panel {
 public:
  explicit AddressPanel(LabDeskPtr lab) : lab_(std::move(lab)) {}
  std::string_view name() const override { return "address"; }
  std::string_view title() const override { return "Address"; }
  Dock dock() const override { return Dock::over; }
  bool is_visible(const Model& /*model*/) const override { return false; }
  void draw(const Model& /*model*/, Ui& /*ui*/) override {}

  void pump(Model& model) override {
    if (!model.host.has_address) return;
    if (!lab_->has_scenario() || !model.has_run()) return model.address.fragment.clear();
    // The cursor is part of the screen only by hand, where it tells how far the user has played.
    const Shown shown(model.openings, model.screens.of_scenario().index(), model.experiment.chart,
                      model.comparison.in_view, model.screens.is_presenting(), model.editor.is_open,
                      model.is_scheduling() ? model.cursor.at : TrueTime::max(), lab_->problems().empty(),
                      model.edited.is_applying_view);
    if (shown == shown_ && version_ == lab_->branches().json() && proposed_ == model.experiment.proposed) return;
    shown_ = shown;
    version_ = lab_->branches().json();
    proposed_ = model.experiment.proposed;
    model.address.fragment = address_of(model);
  }

 private:
  using Shown = std::tuple<std::uint64_t, std::size_t, std::string, std::optional<ViewFile::Comparison>, bool, bool,
                           TrueTime, bool, bool>;

  std::string address_of(const Model& model) const {
    const bool is_plain_run = model.screens.is_on_run() && !model.screens.is_presenting();
    if (const std::optional<IndirectAddress>& indirect = model.address.indirect;
        indirect && indirect->opening == model.openings && indirect->version == lab_->branches().current() &&
        is_plain_run && indirect->view.contains("by_hand") == model.is_scheduling())
      return encode_link(indirect->view).fragment.value_or("");
    const Json view = linked_view(model, *lab_, view_for_address(model, *lab_, version_));
    const bool is_as_opened =
        !view.contains("present") && version_ == lab_->branches().root() &&
        (model.files.experiment_file.is_null()
             ? is_plain_run
             : model.screens.is_on_experiment() && model.experiment.chart.empty() && proposed_.is_null());
    if (is_as_opened && view["scenario"].is_string()) return '#' + view["scenario"].get<std::string>();
    if (is_as_opened && model.files.shown_path == new_scenario_path &&
        version_ == editors_form(new_scenario(), lab_->file()))
      return "#new";
    return encode_link(view).fragment.value_or("");
  }

  LabDeskPtr lab_;
  Shown shown_;
  Json version_, proposed_;
};

}  // namespace

std::unique_ptr<Panel> make_address_panel(LabDeskPtr lab) { return std::make_unique<AddressPanel>(std::move(lab)); }

}  // namespace lockstep::viz
