// In random sequences of what users do with two windows and a text editor, no content disappears without a question.
//
// Every edit adds a word that occurs nowhere else, and none removes one. The oracle knows nothing of documents: it
// looks for those words in the folder's files, and at the end in the drafts as a new window restores them.
#include <array>
#include <map>
#include <random>
#include <set>

#include "tests/support/quick.hpp"
#include "tests/viz/author.hpp"

namespace lockstep::viz {
namespace {

class WorkingDay {
 public:
  explicit WorkingDay(unsigned seed) : random_(seed) { enter_authors_folder(); }

  void step() {
    std::optional<Author>& user = windows_.at(random_() % 2);
    if (!user) user.emplace();
    const auto before = words_by_file();
    const std::string file = random_() % 3 == 0 ? "copy" : "lecture";
    const auto kind = random_() % 16;
    UNSCOPED_INFO("kind " << kind << ", " << file);
    if (kind < 4) user->act("lab.set", "/clients/" + new_word("edit") + R"(={"does": [{"work": "1s"}]})");
    if (kind >= 4 && kind < 8) user->act("lab.save", kind == 4 ? file + ".json" : "");
    if (kind == 8) user->act("export.svg");
    if (kind == 9) put_on_disk(file + ".svg", on_disk(file + ".svg") + new_word("drawn"));
    if (kind == 10 || kind == 11) edit_outside(file + ".json", kind == 10);
    if (kind == 12) user->act("file.open", std::filesystem::exists(file + ".json") ? file + ".json" : "lecture.json");
    if (kind == 13 || kind == 14) user->act("draft.restore");
    if (kind == 15) user.reset();
    check_nothing_lost(before, false);
    if (!user || !user->is_asked()) return;
    ++questions;
    const bool agrees = random_() % 2 == 0;
    user->tap(agrees ? "confirm/yes" : "confirm/cancel");
    check_nothing_lost(before, agrees);
  }

  void check_after_quitting() {
    for (std::optional<Author>& window : windows_) window.reset();
    std::set<std::string> missing = words_;
    for (const auto& [file, words] : words_by_file())
      for (const std::string& word : words) missing.erase(word);
    Author user;
    for (std::size_t left = user.model().drafts.earlier.size(); left > 0; --left) {
      user.act("draft.restore");
      for (const auto& client : user.scenario().clients) missing.erase(client.name);
    }
    CAPTURE(missing);
    CHECK(missing.empty());
  }

  int questions = 0;

 private:
  using WordsByFile = std::map<std::string, std::set<std::string>>;

  std::string new_word(const std::string& kind) { return *words_.insert(kind + std::to_string(++count_) + 'x').first; }

  void edit_outside(const std::string& file, bool is_comment) {
    const std::string text = std::filesystem::exists(file) ? on_disk(file) : lecture_text, word = new_word("typed");
    put_on_disk(file, is_comment ? text + "// " + word + '\n' : with_replaced(text, "A lease", word + " A lease"));
  }

  /// A client's name in a picture is no copy of the edit.
  WordsByFile words_by_file() const {
    WordsByFile found;
    for (const auto& entry : std::filesystem::directory_iterator(".")) {
      const std::string text = entry.is_regular_file() ? on_disk(entry.path()) : "";
      for (const std::string& word : words_)
        if (word.starts_with("drawn") == (entry.path().extension() == ".svg") && text.find(word) != std::string::npos)
          found[entry.path()].insert(word);
    }
    return found;
  }

  /// An answer gives up the content of one file.
  void check_nothing_lost(const WordsByFile& before, bool has_agreed) {
    WordsByFile after = words_by_file(), lost;
    for (const auto& [file, words] : before)
      for (const std::string& word : words)
        if (!after[file].contains(word)) lost[file].insert(word);
    for (const auto& [file, words] : lost) {
      UNSCOPED_INFO(file << " has lost " << *words.begin());
      for (const std::string& word : words) words_.erase(word);
    }
    REQUIRE(lost.size() <= (has_agreed ? 1U : 0U));
  }

  std::mt19937 random_;
  std::array<std::optional<Author>, 2> windows_;
  std::set<std::string> words_;  // that have to be somewhere
  int count_ = 0;
};

}  // namespace

TEST_CASE("documents: no content disappears without a question") {
  int questions = 0;
  for (unsigned seed = 1; seed <= quick::or_full(2U, 20U); ++seed) {
    CAPTURE(seed);
    WorkingDay day(seed);
    for (int step = 0; step < 50; ++step) {
      CAPTURE(step);
      day.step();
    }
    day.check_after_quitting();
    questions += day.questions;
  }
  CHECK(questions >= 5);
}

}  // namespace lockstep::viz
