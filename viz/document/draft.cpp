#include "viz/document/draft.hpp"

#include "lab/scenario/link/link.hpp"
#include "viz/document/disk.hpp"

namespace lockstep::viz {

std::string line_of_draft(const Draft& draft) {
  const Document& document = draft.document;
  return compact_text({{"lockstep_draft", 1},
                       {"name", document.name},
                       {"edits", draft.edits},
                       {"path", absolute_path(document.path)},
                       {"files", document.files},
                       {"source", document.source},
                       {"text", document.text},
                       {"values", document.values},
                       {"outside_files", document.outside_files},
                       {"saved", document.saved == draft.original ? Json() : document.saved},
                       {"file", document.source.empty() ? draft.file : document.source},
                       {"original", draft.original},
                       {"view", draft.view}});
}

bool is_draft_line(const std::string& line) { return line.starts_with("{\"lockstep_draft\""); }

std::optional<Draft> read_draft(const std::string& line) {
  try {
    const Json json = Json::parse(line);
    if (json.at("lockstep_draft") != 1) return std::nullopt;
    const auto text = [&json](const char* key) { return json.at(key).get<std::string>(); };
    Draft draft;
    draft.document.name = text("name");
    draft.document.path = text("path");
    draft.document.files = json.at("files").get<Fingerprints>();
    draft.document.source = text("source");
    draft.document.text = text("text");
    draft.document.values = json.at("values");
    draft.document.saved = json.at("saved");
    if (json.contains("outside_files"))
      draft.document.outside_files = json["outside_files"];
    else
      note_outside_files(values_in_text(draft.document.text), draft.document.source, draft.document);
    draft.edits = text("edits");
    draft.file = text("file");
    draft.original = json.at("original");
    draft.view = json.at("view");
    return draft;
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

bool have_same_edits(const std::string& one, const std::string& other) {
  const auto edits_of = [](const std::string& line) {
    const std::optional<Json> view = line.starts_with('{') ? std::nullopt : decode_link(line).view;
    return view ? Json::array({view->at("scenario"), view->value("overrides", Json::array())}) : Json();
  };
  const Json edits = edits_of(one);
  return !edits.is_null() && edits == edits_of(other);
}

DraftLabel label_of_draft(const std::string& line) {
  const Json json = line.starts_with('{') ? Json::parse(line, nullptr, false) : decode_link(line).view.value_or(Json());
  const auto text = [&json](const char* key, const char* otherwise) {
    return json.contains(key) && json[key].is_string() ? json[key].get<std::string>() : std::string(otherwise);
  };
  // A scenario that a link carries has no file to be named after.
  const Json::json_pointer title("/scenario/title");
  const bool has_title = json.contains(title) && json[title].is_string();
  return {has_title ? json[title].get<std::string>() : text("name", "a scenario"), text("edits", ""), text("path", "")};
}

}  // namespace lockstep::viz
