// The open scenario as something that the user owns: where it came from, where Save puts it, and which files it has
// read or written. Every write of the viewer is a WriteRequest, checked against the document for what it would destroy.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "algorithms/command/child/lock_command.hpp"
#include "lab/input/json_text.hpp"

namespace lockstep::viz {

/// By absolute path.
using Fingerprints = std::map<std::string, std::string>;

struct Document {
  std::string source;    ///< the scenario file that was opened, absolute; empty: none
  std::string text;      ///< its bytes at that time
  Json values;           ///< those as read, with Lua files embedded; null without a source
  std::string path;      ///< the file that Save writes; empty: Save asks for a name
  std::string name;      ///< what it was saved or restored as; empty: neither
  Json saved;            ///< the editor's version that needs no saving; null until the editor has the scenario
  Fingerprints files;    ///< `path` and the files that it names, as last read or written
  Fingerprints exports;  ///< the files that show `exported`
  std::string exported;  ///< the subject of the last export
  /// Of list_outside_files(): the scenario has their content, but must not pass it on.
  Json outside_files = Json::array();
  bool is_of_link = false;            ///< the edits of its view need no saving, since the link has them
  bool is_download = false;           ///< `saved` was offered to a browser, which does not tell whether it has taken it
  std::vector<std::string> accepted;  ///< warnings that the user has agreed to
  LockCommand lock_command{};         ///< it has replaced the file's lock in `values`
};

struct FileContent {
  std::string path, bytes;
};

struct WriteRequest {
  std::vector<FileContent> files;  ///< the last is the one that was asked for, and names the others
  Json version{};                  ///< that is saved by it; null: it is an export
  std::vector<std::string> warnings{};
  std::string with_old_expectations{};  ///< other bytes for the last file, if the last warning is about expectations
  std::string note{};                   ///< for the status line
  std::string subject{};                ///< of an export: tells its run from all others
  bool takes_unused_name = false;
  bool ends_document = false;  ///< a new scenario follows
};

/// Of a scenario file or a Lua lock. It has no path if the file is no regular one.
Document read_document(const std::string& path, const LockCommand& command = {});

/// Adds those that the values of this file name, as they are now.
void note_outside_files(const Json& written, const std::string& file, Document& document);

/// Null if it is no JSON. Files that it names stay names.
Json values_in_text(const std::string& text);
/// The Lua and measurement files that a scenario names, by JSON pointer.
std::map<std::string, std::string> file_references(const Json& values);
std::string path_beside(const std::string& scenario, const std::string& reference);

/// What the user has to agree to, a sentence each. `agreed`: content whose loss the user has accepted.
std::vector<std::string> objections_to(const WriteRequest& request, const Document& document,
                                       const Fingerprints& agreed);

/// Writes, and notes it in the document. Returns a sentence with the reason for a failure; empty: none.
std::string carry_out(const WriteRequest& request, Document& document);

/// One of its files that has other content now; empty: none. A deleted file does not count: it cannot be reloaded.
std::string file_changed_on_disk(const Document& document);

}  // namespace lockstep::viz
