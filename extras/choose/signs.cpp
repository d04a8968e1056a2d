#include "extras/choose/signs.hpp"

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/split.hpp>

#include <algorithm>
#include <array>

namespace lockstep::choose {
namespace {

struct Sign {
  std::string_view word, meaning;
  /// The signs of one symptom are the answers to one question. Symptom::none: a circumstance of any.
  Symptom answers = Symptom::none;
};

constexpr auto sign_rows = std::to_array<Sign>({
    {"together", "both runs began at about the same time", Symptom::ran_twice},
    {"overlap", "the second began well into the first", Symptom::ran_twice},
    {"sequential", "the second began after the first had ended", Symptom::ran_twice},
    {"owner-gone", "its owner no longer exists", Symptom::stuck},
    {"owner-idle", "its owner lives, and runs no job", Symptom::stuck},
    {"owner-busy", "its owner is still in the job", Symptom::stuck},
    {"no-owner", "the server has no record of it", Symptom::stuck},
    {"alone", "other clients of the servers were fine", Symptom::stepped_down},
    {"with-others", "other clients had trouble too", Symptom::stepped_down},
    {"restart", "a client was deployed, stopped or killed before"},
    {"server-restart", "a lock server restarted or failed over"},
    {"timeouts", "requests to the lock servers failed or timed out"},
    {"load", "it happens under load"},
    {"long-job", "the job took long"},
    {"job-error", "the job failed or was cancelled"},
});

constexpr double sign_factor = 3;

std::vector<std::string> sign_words(std::string_view text) {
  std::vector<std::string> words;
  boost::split(words, boost::to_lower_copy(std::string(text)), boost::is_any_of(", "));
  std::erase(words, "");
  return words;
}

const Sign* find_sign(std::string_view word) {
  const auto found =
      std::find_if(sign_rows.begin(), sign_rows.end(), [&](const Sign& sign) { return sign.word == word; });
  return found == sign_rows.end() ? nullptr : &*found;
}

}  // namespace

std::string signs_of(Symptom symptom) {
  std::vector<std::string> signs;
  for (const Sign& sign : sign_rows)
    if (sign.answers == symptom) signs.push_back(fmt::format("{} ({})", sign.word, sign.meaning));
  return fmt::format("{}", fmt::join(signs, ", "));
}

std::string problem_with_signs(std::string_view noticed, Symptom symptom) {
  if (symptom == Symptom::none) return noticed.empty() ? "" : "needs a symptom";
  for (const std::string& word : sign_words(noticed)) {
    const Sign* sign = find_sign(word);
    if (sign == nullptr || (sign->answers != symptom && sign->answers != Symptom::none))
      return fmt::format("\"{}\" is no sign of this symptom; expected any of {}, {}", word, signs_of(symptom),
                         signs_of(Symptom::none));
  }
  return "";
}

double support_of(std::string_view noticed, std::string_view left) {
  const std::vector<std::string> leaves = sign_words(left), words = sign_words(noticed);
  double support = 1;
  bool is_answered = false, fits = false;
  for (const Sign& sign : sign_rows) {
    if (std::find(words.begin(), words.end(), sign.word) == words.end()) continue;
    const bool is_left = std::find(leaves.begin(), leaves.end(), sign.word) != leaves.end();
    if (sign.answers == Symptom::none) {
      support *= is_left ? sign_factor : 1;
    } else {
      is_answered = true;
      fits = fits || is_left;
    }
  }
  return is_answered && !fits ? 0 : support;
}

std::string open_question(const JobSystem& system) {
  if (support_of(system.noticed, "") == 0) return "";
  return fmt::format("{}? Add --noticed {}.",
                     system.symptom == Symptom::ran_twice ? "When did the runs begin"
                     : system.symptom == Symptom::stuck   ? "Who holds the lock"
                                                          : "Was it the only one",
                     signs_of(system.symptom));
}

}  // namespace lockstep::choose
