#include "extras/application/step_relations.hpp"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

namespace lockstep::application {
namespace {

/// Without the request's name, so that a write is as like a read of its row as another read is.
std::set<std::string> words_of(const Step& step) {
  std::set<std::string> words;
  const std::string text = step.text.substr(std::min(step.name.size(), step.text.size()));
  boost::split(words, text, boost::is_any_of(" ,;()='\""));
  return words;
}

bool covers(const std::string& read, const std::string& written) {
  return read == written || read == (written.starts_with(sql_key("")) ? every_sql_key : every_key);
}

}  // namespace

bool changes_data(const Step& step) {
  return std::any_of(step.accesses.begin(), step.accesses.end(), std::mem_fn(&Access::changes_value));
}

std::set<std::string> conflicting_keys(const Step& one, const Step& other) {
  std::set<std::string> keys;
  for (const Access& ours : one.accesses)
    for (const Access& theirs : other.accesses) {
      if (ours.writes && covers(theirs.key, ours.key)) keys.insert(ours.key);
      if (theirs.writes && covers(ours.key, theirs.key)) keys.insert(theirs.key);
    }
  return keys;
}

std::map<std::string, bool> data_of(const Step& step) {
  const std::string locks = row_locks_key("");
  std::map<std::string, bool> data;
  for (const Access& access : step.accesses)
    if (access.key.starts_with(locks) && access.writes)
      data[table_key(access.key.substr(locks.size()))] = true;
    else if (!access.key.starts_with(sql_key("")) || access.key.starts_with(table_key("")))
      data[access.key] |= access.writes;
  // Of a table that the catalog lacks, or in a function, only this is known.
  for (const Access& access : step.accesses)
    if ((access.key == every_sql_key || access.writes) && (data.empty() || data.contains(every_sql_key)))
      data[every_sql_key] |= access.writes;
  return data;
}

bool shares_data(const Step& one, const Step& other) {
  const auto ours = data_of(one), theirs = data_of(other);
  return std::any_of(ours.begin(), ours.end(), [&](const auto& entry) { return theirs.contains(entry.first); });
}

StepList by_likeness(const RunRecord& run, StepList steps, const Step& model) {
  const std::set<std::string> wanted = words_of(model);
  std::map<std::string, StepList> holders;
  for (const std::size_t step : steps)
    for (const std::string& word : words_of(run.steps[step]))
      if (wanted.contains(word)) holders[word].push_back(step);
  std::map<std::size_t, std::size_t> scores;
  for (const auto& entry : holders)
    for (const std::size_t step : entry.second) scores[step] += steps_max / entry.second.size();
  std::stable_sort(steps.begin(), steps.end(),
                   [&](std::size_t one, std::size_t other) { return scores[one] > scores[other]; });
  return steps;
}

std::size_t statement_behind(const RunRecord& run, std::size_t index, const Step& other) {
  const Step& step = run.steps[index];
  if (step.transaction == none) return index;
  if (step.kind == Step::Kind::continuation && !step.place.empty() && step.request != none) return step.request;
  if (step.is_request() && !postgres::is_listed(step.name, "COMMIT END ROLLBACK ABORT")) return index;
  std::map<std::pair<bool, bool>, StepList> writes;
  for (std::size_t i = index; i-- > step.transaction;)
    if (const Step& one = run.steps[i]; one.transaction == step.transaction && one.is_request() && changes_data(one))
      writes[{!shares_data(one, other), one.name == "SELECT"}].push_back(i);
  return writes.empty() ? index : by_likeness(run, writes.begin()->second, other).front();
}

const std::string& final_reply(const RunRecord& run, std::size_t step) {
  for (std::size_t i = run.steps.size(); i-- > step;)
    if (run.steps[i].request == step && !run.steps[i].reply.empty()) return run.steps[i].reply;
  return run.steps[step].reply;
}

}  // namespace lockstep::application
