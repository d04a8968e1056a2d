// The keys of an object in a course's or lesson's file.
#pragma once

#include <initializer_list>
#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/format/json_cursor.hpp"

namespace lockstep::course {

/// Whatever is unknown, missing or of the wrong type becomes a problem of the cursor, and reads as empty.
class Fields {
 public:
  Fields(const JsonCursor& at, std::initializer_list<std::string> required,
         std::initializer_list<std::string> optional = {});

  std::optional<JsonCursor> find(const std::string& key) const;
  /// A string, or an array of strings that are joined with spaces.
  std::string text(const std::string& key) const;
  std::vector<JsonCursor> elements(const std::string& key) const;

 private:
  std::vector<JsonCursor::Member> members_;
};

}  // namespace lockstep::course
