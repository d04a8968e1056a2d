#include "cli/explain_breach.hpp"

#include <fmt/format.h>

#include "algorithms/command/child/lock_command.hpp"
#include "lab/analysis/contract/judge.hpp"
#include "lab/report/breach_lines.hpp"
#include "lab/report/output.hpp"
#include "lab/scenario/format/settings.hpp"
#include "lab/scenario/format/write.hpp"

namespace lockstep {
namespace {

struct TestedFault {
  std::string text;
  bool is_needed = false;
};

std::vector<TestedFault> test_faults(const Scenario& scenario, const analysis::Contract& contract,
                                     analysis::Obligation broken) {
  std::vector<TestedFault> faults;
  const std::vector<std::string> texts = fault_texts(scenario);
  const analysis::ObligationSet others = ~analysis::ObligationSet().set(static_cast<std::size_t>(broken));
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    Scenario without = scenario;
    without.faults[i].probability = 0;
    faults.push_back({texts.at(i), !first_breach(contract, without, run(without), others)});
  }
  return faults;
}

std::string breach_page(const analysis::Breach& breach, const std::vector<TestedFault>& faults,
                        const Scenario& scenario, const Console& console) {
  TextPage page(console, page_width_of(console));
  page.heading(
      fmt::format("The lock breaks the obligation {}, without damage in this run", name_of(breach.obligation)));
  write_breach(page, breach, scenario);
  page.hanging("risk   ", risk_of(breach.obligation));
  for (const TestedFault& fault : faults)
    page.hanging("fault  ", fault.text + (fault.is_needed ? " (needed)" : " (also broken without it)"));
  page.heading("Evidence");
  for (const std::string& event : breach.events) page.hanging("- ", event);
  page.paragraph("No settings were tried: they may only hide this bug.");
  return page.take();
}

Json breach_json(const analysis::Breach& breach, const std::vector<TestedFault>& faults, const Scenario& scenario) {
  Json json = {{"obligation", name_of(breach.obligation)},
               {"broken", breach.what},
               {"at", place_of(breach, scenario)},
               {"evidence", breach.events},
               {"faults", Json::array()}};
  for (const TestedFault& fault : faults) json["faults"].push_back({{"what", fault.text}, {"needed", fault.is_needed}});
  return json;
}

}  // namespace

int explain_breach(const ChosenFailure& chosen, Console console) {
  const Scenario& scenario = chosen.scenario;
  const analysis::Contract contract = analysis::contract_of(scenario);
  const CallStacksWanted stacks;
  const Run done = run(scenario);
  std::optional<analysis::Breach> breach = first_breach(contract, scenario, done);
  if (!breach) return refuse(console, "explain", "the lock behaved differently when the run was repeated");
  word_events(*breach, done);
  const std::vector<TestedFault> faults = test_faults(scenario, contract, breach->obligation);
  console.colour = console.colour && chosen.out.empty();
  const std::string text = chosen.wants_json ? compact_text(breach_json(*breach, faults, scenario)) + '\n'
                                             : breach_page(*breach, faults, scenario, console);
  if (chosen.out.empty())
    console.out << text;
  else if (const auto problem = write_output(chosen.out, FileKind::explanation, text))
    return refuse(console, "explain", *problem);
  return expectation_failed;  // scripts tell by it that there is no violation, and so no thresholds
}

}  // namespace lockstep
