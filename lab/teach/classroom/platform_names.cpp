#include "lab/teach/classroom/platform_names.hpp"

#include <algorithm>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/split.hpp>
#include <optional>
#include <set>

namespace lockstep::grading {
namespace {

using PlatformNames = std::map<std::string, PlatformName>;

bool is_id(const std::string& field) { return !field.empty() && boost::all(field, boost::is_digit()); }

std::vector<std::string> fields_of(const std::string& name) {
  std::vector<std::string> fields;
  boost::split(fields, name, [](char c) { return c == '_'; });
  return fields;
}

/// Moodle's fields are all before "assignsubmission"; a name may have underscores of its own.
std::optional<PlatformName> moodle_name(const std::string& name) {
  std::vector<std::string> fields = fields_of(name);
  const auto marker = std::find(fields.begin(), fields.end(), "assignsubmission");
  if (marker == fields.end() || marker - fields.begin() < 2 || !is_id(marker[-1])) return std::nullopt;
  const std::string id = std::move(marker[-1]);
  fields.erase(marker - 1, fields.end());
  const std::string student = boost::join(fields, "_");
  return PlatformName{"moodle/" + student + '/' + id, student, id};
}

struct BlackboardName {
  std::string owner;  ///< "ASSIGNMENT_USERNAME"; both may have underscores
  std::string word;   ///< "attempt" in the export's language
  std::string attempt;
  bool is_receipt = false;

  std::string stem() const { return owner + '_' + word; }
};

/// The export itself has a time stamp too, but as the end of its name: "gradebook_CS425_HW1_2025-03-05-10-00-00.zip".
std::optional<BlackboardName> blackboard_name(const std::string& name) {
  constexpr std::string_view form = "0000-00-00 00:00:00";
  const auto fits = [](char c, char wanted) { return wanted == '0' ? c >= '0' && c <= '9' : c == '-'; };
  std::vector<std::string> fields = fields_of(name);
  for (std::size_t at = 3; at < fields.size(); ++at) {
    const bool is_last = at + 1 == fields.size();
    std::string time = fields[at].substr(0, form.size());
    if (!std::equal(time.begin(), time.end(), form.begin(), form.end(), fits)) continue;
    if (fields[at].substr(form.size()) != (is_last ? ".txt" : "") || is_id(fields[at - 1])) continue;
    for (std::size_t i = 0; i < form.size(); ++i)
      if (form[i] != '0') time[i] = form[i];
    const std::string word = fields[at - 1];
    fields.resize(at - 1);
    return BlackboardName{boost::join(fields, "_"), word, time, is_last};
  }
  return std::nullopt;
}

struct BlackboardOwner {
  std::string assignment, student;
};

/// By a receipt, which begins with "Name: Ada King (aking)" in some language.
std::optional<BlackboardOwner> owner_in(const std::string& receipt, const std::string& stem) {
  const std::string line = receipt.substr(0, receipt.find('\n'));
  const std::size_t open = line.rfind('('), close = line.rfind(')');
  if (open == std::string::npos || close == std::string::npos || close <= open + 1) return std::nullopt;
  const std::string student = line.substr(open + 1, close - open - 1);
  const std::size_t at = stem.rfind('_' + student + '_');
  if (at == std::string::npos) return std::nullopt;
  return BlackboardOwner{stem.substr(0, at), student};
}

/// The fields that all begin with; of a single owner only the first. Needs: there is an owner.
std::string shared_assignment(const std::set<std::string>& owners) {
  const std::string &first = *owners.begin(), &last = *owners.rbegin();
  if (owners.size() == 1) return first.substr(0, first.find('_'));
  const std::string shared(first.begin(), std::mismatch(first.begin(), first.end(), last.begin(), last.end()).first);
  const std::size_t end = shared.rfind('_');
  return end == std::string::npos ? "" : shared.substr(0, end);
}

/// An export has one word for "attempt". Where the field before the time stamp varies, it may be the student's name.
void add_blackboard_names(const HandedFiles& files, PlatformNames& names) {
  std::map<std::string, BlackboardName> found;
  std::set<std::string> words, owners;
  std::map<std::string, BlackboardOwner> receipts;  // by stem
  for (const HandedFile& file : files) {
    const std::string& top = file.place.front();
    if (platform_of(top) != Platform::blackboard) continue;
    const BlackboardName& name = found[top] = *blackboard_name(top);
    words.insert(name.word);
    if (const auto owner = name.is_receipt ? owner_in(text_of(file), name.stem()) : std::nullopt)
      receipts[name.stem()] = *owner;
  }
  const auto owner_of = [&words](const BlackboardName& name) { return words.size() == 1 ? name.owner : name.stem(); };
  for (const auto& [top, name] : found) owners.insert(owner_of(name));
  for (const auto& [top, name] : found) {
    BlackboardOwner owner{shared_assignment(owners), owner_of(name)};
    if (const auto receipt = receipts.find(name.stem()); receipt != receipts.end())
      owner = receipt->second;
    else if (!owner.assignment.empty() && owner.student.size() > owner.assignment.size() + 1)
      owner.student.erase(0, owner.assignment.size() + 1);
    names[top] = {"blackboard/" + name.stem(), owner.student, owner.assignment, name.attempt};
  }
}

struct CanvasName {
  std::string student, id;
  std::string file;  ///< its number, or "text.html" or "link.html"
};

std::optional<CanvasName> canvas_name(const std::string& name) {
  const auto is_number = [](const std::string& field) { return is_id(field) && field.size() >= 3; };
  std::vector<std::string> fields = fields_of(name);
  if (fields.size() > 1 && boost::iequals(fields[0], "late") && fields[1] == "anon")
    fields.erase(fields.begin());
  else if (fields.size() > 1 && boost::iequals(fields[1], "late"))
    fields.erase(fields.begin() + 1);
  if (fields.size() < 3) return std::nullopt;
  const std::string &student = fields[0], &id = fields[1], &file = fields[2];
  if (!(fields.size() > 3 && is_number(file)) && file != "text.html" && file != "link.html") return std::nullopt;
  if (student == "anon" && !id.empty()) return CanvasName{"anon_" + id, id, file};
  if (!is_number(id)) return std::nullopt;
  return CanvasName{student.empty() ? id : student, id, file};
}

/// Canvas gives each file a number of its own, and a class has several names. Where either is not so, the "student" may
/// be a course's prefix, and its files stay apart.
void add_canvas_names(const HandedFiles& files, PlatformNames& names) {
  std::map<std::string, std::map<std::string, CanvasName>> by_student;
  for (const HandedFile& file : files)
    if (const std::string& top = file.place.front(); platform_of(top) == Platform::canvas) {
      const CanvasName name = *canvas_name(top);
      by_student[name.student][top] = name;
    }
  for (const auto& [student, own] : by_student) {
    std::set<std::string> ids, numbers;
    for (const auto& [top, name] : own) {
      ids.insert(name.id);
      numbers.insert(is_id(name.file) ? name.file : top);
    }
    if (numbers.size() < own.size() || (by_student.size() == 1 && ids.size() < own.size())) continue;
    for (const auto& [top, name] : own) names[top] = {"canvas/" + student + '/' + name.id, student, name.id};
  }
}

}  // namespace

Platform platform_of(const std::string& name) {
  if (moodle_name(name)) return Platform::moodle;
  if (blackboard_name(name)) return Platform::blackboard;
  return canvas_name(name) ? Platform::canvas : Platform::none;
}

PlatformNames platform_names(const HandedFiles& files) {
  PlatformNames names;
  for (const HandedFile& file : files)
    if (std::optional<PlatformName> name = moodle_name(file.place.front())) names[file.place.front()] = *name;
  add_blackboard_names(files, names);
  add_canvas_names(files, names);
  return names;
}

}  // namespace lockstep::grading
