#include "viz/shell/advice_page.hpp"

#include "viz/rerun/background.hpp"

namespace lockstep::viz {
namespace {

AdviceProvider registered_advice;

}  // namespace

void register_advice(AdviceProvider provider) { registered_advice = provider; }

std::unique_ptr<AdvicePage> make_advice_page() {
  return registered_advice.make_page == nullptr ? nullptr : registered_advice.make_page();
}

bool is_advice_link(std::string_view text) {
  return registered_advice.is_link != nullptr && registered_advice.is_link(text);
}

bool has_advice() { return !has_threads || registered_advice.make_page != nullptr; }

}  // namespace lockstep::viz
