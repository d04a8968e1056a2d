// The words of SQL statements. Nothing here knows the grammar: only the server parses SQL.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "extras/application/secrets.hpp"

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
/// The name before the first parenthesis, in lower case: the function that a statement defines or calls first.
std::string first_function_in(std::string_view sql);
/// Whether it is `SELECT f(...)`, with at most a schema and an alias, so that its result is that of the function.
bool is_bare_call(std::string_view sql);

/// By table, in their order.
using ColumnNames = std::map<std::string, std::vector<std::string>>;
/// The strings that are inserted into a column with a secret's name, or follow that name in one expression.
void add_secrets(std::string_view sql, const ColumnNames& tables, Secrets& secrets);

/// On one line, with the known values in the place of $1, $2, ...
std::string with_parameters(std::string_view sql, const std::vector<std::optional<std::string>>& values);
/// Without what an ORM adds: quotes, the table before each column, and a long list of selected columns.
std::string brief_sql(std::string_view sql);

}  // namespace lockstep::application::postgres
