// Numbers of the stretch that was marked with Shift and drag.
#include <fmt/format.h>

#include "lab/analysis/index/wording.hpp"
#include "lab/report/picture/range_stats.hpp"
#include "viz/shell/controls.hpp"
#include "viz/shell/panels.hpp"

namespace lockstep::viz {
namespace {

class RangePanel final : public Panel {
 public:
  std::string_view name() const override { return "range"; }
  std::string_view title() const override { return "Range"; }
  Dock dock() const override { return Dock::side; }
  bool reads_trace_only() const override { return true; }
  bool is_visible(const Model& model) const override { return model.has_run() && model.range.has_value(); }

  void pump(Model& model) override {
    if (!model.has_run() || !model.range) return;
    if (version_ == model.version && begin_ == model.range->begin && end_ == model.range->end) return;
    version_ = model.version;
    begin_ = model.range->begin;
    end_ = model.range->end;
    stats_ = stats_of(*model.recording, begin_, end_);
  }

  void draw(const Model& model, Ui& ui) override {
    if (!model.has_run() || !model.range) return ui.quiet("Shift-drag over the lanes to select a time range.");
    const Duration length = end_ - begin_;
    ui.words(fmt::format("{} from {} s to {} s", exports::short_length(length), exports::seconds(begin_.ns(), 6),
                         exports::seconds(end_.ns(), 6)),
             Face::strong, ui.look.ink);
    ui.mark("range/length");
    if (button(ui, "range/close", "Close")) ui.ask(action::clear_range());
    const auto part = [&](Duration of) {
      return length > Duration(0) ? fmt::format("{} ({:.1f} %)", exports::short_length(of),
                                                100 * static_cast<double>(of.count()) /
                                                    static_cast<double>(length.count()))
                                  : std::string("0");
    };
    row(ui, "lock held", part(stats_.somebody_inside));
    row(ui, "too many holders", part(stats_.too_many_inside), stats_.too_many_inside > Duration(0));
    row(ui, "violations that begin here", std::to_string(stats_.violations), stats_.violations > 0);
    row(ui, "writes accepted, rejected", fmt::format("{}, {}", stats_.accepted, stats_.refused));
    row(ui, "messages sent, lost, unread", fmt::format("{}, {}, {}", stats_.sent, stats_.lost, stats_.unread));
    row(ui, "message delay p50, max",
        fmt::format("{}, {}", exports::short_length(stats_.flight_median), exports::short_length(stats_.flight_longest)));
    row(ui, "events", std::to_string(stats_.facts));
    ui.heading("Clients");
    for (std::size_t i = 0; i < std::min<std::size_t>(stats_.clients.size(), shown_max); ++i) {
      const RangeStats::Client& client = stats_.clients[i];
      ui.words(fmt::format("{}: holding {}, waiting {}", model.trace().name_of(client.client), part(client.inside),
                           exports::short_length(client.waiting)),
               Face::small, ui.look.ink);
      ui.quiet(fmt::format("  acquires {}, granted {}, refused {}{}", client.asked, client.granted, client.refused,
                           client.lapsed > Duration(0)
                               ? fmt::format("; held after expiry {}", exports::short_length(client.lapsed))
                               : ""));
    }
    if (stats_.clients.size() > shown_max) ui.quiet(fmt::format("and {} more", stats_.clients.size() - shown_max));
  }

 private:
  static constexpr std::size_t shown_max = 100;

  static void row(Ui& ui, std::string_view what, const std::string& value, bool is_bad = false) {
    const float left = ImGui::GetCursorPosX();
    ui.quiet(what);
    ImGui::SameLine(left + ui.em(14));
    ui.words(value, Face::small, is_bad ? ui.look.danger_text : ui.look.ink);
  }

  RangeStats stats_;
  std::uint64_t version_ = 0;
  TrueTime begin_{}, end_{};
};

}  // namespace

std::unique_ptr<Panel> make_range_panel() { return std::make_unique<RangePanel>(); }

}  // namespace lockstep::viz
