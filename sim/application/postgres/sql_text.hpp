// The words of SQL statements. Nothing here knows the grammar: only the server parses SQL.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace lockstep::application::postgres {

struct SqlStatement {
  /// Keywords and names in lower case, without literals and comments. There is at least one.
  std::vector<std::string> words;
  std::string sql;  ///< from its first word on

  /// The lists have spaces between their words.
  bool begins_with(std::string_view any_of) const;
  bool has(std::string_view any_of) const;
};

bool is_listed(std::string_view word, std::string_view list);
std::vector<SqlStatement> statements_in(std::string_view sql);
/// Each string literal in `(columns) VALUES (...), (...)`, without its quotes, after the name of its column.
std::vector<std::pair<std::string, std::string>> inserted_strings(std::string_view sql);

/// On one line, with the known values in the place of $1, $2, ...
std::string with_parameters(std::string_view sql, const std::vector<std::optional<std::string>>& values);
/// Without what an ORM adds: quotes, the table before each column, and a long list of selected columns.
std::string brief_sql(std::string_view sql);

}  // namespace lockstep::application::postgres
