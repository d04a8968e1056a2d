#include "viz/document/draft.hpp"

#include "sim/scenario/link/link.hpp"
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
    draft.edits = text("edits");
    draft.file = text("file");
    draft.original = json.at("original");
    draft.view = json.at("view");
    return draft;
  } catch (const Json::exception&) {
    return std::nullopt;
  }
}

DraftLabel label_of_draft(const std::string& line) {
  const Json json = line.starts_with('{') ? Json::parse(line, nullptr, false) : decode_link(line).view.value_or(Json());
  const auto text = [&json](const char* key, const char* otherwise) {
    return json.contains(key) && json[key].is_string() ? json[key].get<std::string>() : std::string(otherwise);
  };
  return {text("name", "a scenario"), text("edits", ""), text("path", "")};
}

}  // namespace lockstep::viz
