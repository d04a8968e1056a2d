#include "extras/application/postgres/sql_text.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <cstdint>
#include <cstdlib>
#include <utility>

#include "sim/kernel/ascii.hpp"

namespace lockstep::application::postgres {
namespace {

struct SqlToken {
  enum class Kind : std::uint8_t { space, word, quoted_name, parameter, other };

  Kind kind{};
  std::string_view text;

  bool is_name() const { return kind == Kind::word || kind == Kind::quoted_name; }
  std::string name() const {
    return kind == Kind::word ? std::string(text)
                              : boost::replace_all_copy(std::string(text.substr(1, text.size() - 2)), "\"\"", "\"");
  }
};

bool is_sql_letter(char c) { return (lower(c) >= 'a' && lower(c) <= 'z') || c == '_' || (c & 0x80) != 0; }
bool is_sql_digit(char c) { return c >= '0' && c <= '9'; }

std::size_t end_of_quotes(std::string_view sql, std::size_t opening, bool has_escapes) {
  for (std::size_t i = opening + 1; i < sql.size(); ++i) {
    if (sql[i] == sql[opening] && !sql.substr(i + 1).starts_with(sql[opening])) return i + 1;
    if (sql[i] == sql[opening] || (has_escapes && sql[i] == '\\')) ++i;
  }
  return sql.size();
}

std::size_t end_of_comment(std::string_view sql) {
  std::size_t i = 2;
  for (int depth = 1; depth > 0 && i < sql.size();) {
    const int change = sql.substr(i, 2) == "/*" ? 1 : sql.substr(i, 2) == "*/" ? -1 : 0;
    depth += change;
    i += change == 0 ? 1 : 2;
  }
  return i;
}

SqlToken first_token(std::string_view sql) {
  using enum SqlToken::Kind;
  const auto name_length = [sql](bool has_dollars) {
    std::size_t i = 1;
    while (i < sql.size() && (is_sql_letter(sql[i]) || is_sql_digit(sql[i]) || (has_dollars && sql[i] == '$'))) ++i;
    return i;
  };
  if (static_cast<unsigned char>(sql[0]) <= ' ') return {space, sql.substr(0, 1)};
  if (sql.starts_with("--")) return {space, sql.substr(0, sql.find_first_of("\r\n"))};
  if (sql.starts_with("/*")) return {space, sql.substr(0, end_of_comment(sql))};
  if (equal_ignoring_case(sql.substr(0, 2), "e'")) return {other, sql.substr(0, end_of_quotes(sql, 1, true))};
  if (sql[0] == '\'' || sql[0] == '"')
    return {sql[0] == '"' ? quoted_name : other, sql.substr(0, end_of_quotes(sql, 0, false))};
  if (is_sql_letter(sql[0])) return {word, sql.substr(0, name_length(true))};
  if (sql[0] != '$' || sql.size() == 1) return {other, sql.substr(0, 1)};
  if (is_sql_digit(sql[1])) return {parameter, sql.substr(0, name_length(false))};
  const std::string_view tag = sql.substr(0, name_length(false) + 1);
  return {other, sql.substr(0, std::min(sql.find(tag, tag.size()), sql.size()) + tag.size())};
}

std::vector<SqlToken> tokens_in(std::string_view sql) {
  std::vector<SqlToken> tokens;
  for (; !sql.empty(); sql.remove_prefix(tokens.back().text.size())) tokens.push_back(first_token(sql));
  return tokens;
}

int depth_change(const SqlToken& token) { return is_listed(token.text, "( [") - is_listed(token.text, ") ]"); }

/// Of an array such as '{a,"b c"}', each element too.
void add_literal(std::string_view name, const SqlToken& token, Secrets& secrets) {
  if (!token.text.ends_with('\'')) return;
  const std::size_t start = token.text.find('\'') + 1;
  std::string_view text = token.text.substr(start, token.text.size() - start - 1);
  secrets.add_named(name, text);
  if (!text.starts_with('{') || text.find("\":") != std::string_view::npos) return;
  for (std::size_t end = 0; (end = text.find_first_of("{},\"")) != std::string_view::npos; text.remove_prefix(end + 1))
    secrets.add_named(name, text.substr(0, end));
}

/// In `table (columns) VALUES (...), (...)` and `table (columns) SELECT ...`, with or without the columns.
void add_inserted_secrets(const std::vector<SqlToken>& tokens, const ColumnNames& tables, Secrets& secrets) {
  std::vector<std::string> columns;
  std::size_t column = 0;
  int depth = 0, insert_depth = -1, row_depth = -1;
  for (const SqlToken& token : tokens) {
    depth += depth_change(token);
    const std::string word = token.kind == SqlToken::Kind::word ? lower(token.text) : "";
    if (word == "insert") {
      columns.clear();
      column = 0;
      insert_depth = depth;
      row_depth = -1;
    } else if (insert_depth < 0) {
      continue;
    } else if (depth < insert_depth || token.text == ";" ||
               (depth == insert_depth && is_listed(word, "from where on returning"))) {
      insert_depth = -1;
    } else if (row_depth >= 0) {
      if (depth < row_depth) column = 0;
      if (depth == row_depth && token.text == ",") ++column;
      if (column < columns.size()) add_literal(columns[column], token, secrets);
    } else if (word == "values" || word == "select") {
      row_depth = depth + (word == "values" ? 1 : 0);
    } else if (token.text == "(") {
      columns.clear();
    } else if (token.is_name() && depth > insert_depth) {
      columns.push_back(token.name());
    } else if (token.is_name() && tables.contains(lower(token.name()))) {
      columns = tables.at(lower(token.name()));
    }
  }
}

/// In `password = md5('...')`, `lower(api_key) IN ('...', '...')` and the like.
void add_compared_secrets(const std::vector<SqlToken>& tokens, Secrets& secrets) {
  std::string name;
  int depth = 0;  // below the expression that has the name
  for (const SqlToken& token : tokens) {
    depth = std::max(0, depth + depth_change(token));
    if (token.is_name() && Secrets::is_name(token.name())) {
      name = token.name();
      depth = 0;
    } else if (name.empty()) {
      continue;
    } else if (depth == 0 && is_listed(lower(token.text), ", ; and or where set from on select values returning")) {
      name.clear();
    } else {
      add_literal(name, token, secrets);
    }
  }
}

}  // namespace

bool is_listed(std::string_view word, std::string_view list) {
  for (std::size_t start = 0; start < list.size();) {
    const std::string_view entry = list.substr(start, list.find(' ', start) - start);
    if (entry == word) return true;
    start += entry.size() + 1;
  }
  return false;
}

bool SqlStatement::begins_with(std::string_view any_of) const { return is_listed(words[0], any_of); }

bool SqlStatement::has(std::string_view any_of) const {
  return std::any_of(words.begin(), words.end(), [any_of](const std::string& word) { return is_listed(word, any_of); });
}

std::vector<SqlStatement> statements_in(std::string_view sql) {
  constexpr std::size_t name_bytes = 63;  // the server cuts longer ones
  std::vector<SqlStatement> statements;
  bool is_new = true;
  for (const SqlToken& token : tokens_in(sql)) {
    is_new |= token.text == ";";
    if (token.is_name() && std::exchange(is_new, false)) statements.emplace_back();
    if (!is_new) statements.back().sql += token.text;
    if (token.is_name()) statements.back().words.push_back(lower(token.name().substr(0, name_bytes)));
  }
  return statements;
}

std::string first_function_in(std::string_view sql) {
  std::string name;
  for (const SqlToken& token : tokens_in(sql)) {
    if (token.text == "(") return lower(name);
    if (token.is_name()) name = token.name();
  }
  return "";
}

bool is_bare_call(std::string_view sql) {
  std::string shape;  // outside parentheses, with n for a name
  int depth = 0;
  for (const SqlToken& token : tokens_in(sql)) {
    const std::string text = lower(token.text);
    if (depth == 0 && token.kind != SqlToken::Kind::space && text != "as")
      shape += token.is_name() && !is_listed(text, "select not isnull notnull") ? "n" : text;
    depth += depth_change(token);
  }
  return is_listed(shape, "selectn( selectn(n selectn.n( selectn.n(n");
}

void add_secrets(std::string_view sql, const ColumnNames& tables, Secrets& secrets) {
  std::vector<SqlToken> tokens = tokens_in(sql);
  std::erase_if(tokens, [](const SqlToken& token) { return token.kind == SqlToken::Kind::space; });
  add_inserted_secrets(tokens, tables, secrets);
  add_compared_secrets(tokens, secrets);
}

std::string with_parameters(std::string_view sql, const std::vector<std::optional<std::string>>& values) {
  std::string line;
  for (const SqlToken& token : tokens_in(sql)) {
    const std::string text(token.text);
    const std::size_t index =
        token.kind == SqlToken::Kind::parameter ? std::strtoul(text.c_str() + 1, nullptr, 10) - 1 : SIZE_MAX;
    if (token.kind != SqlToken::Kind::space)
      line += index < values.size() ? values[index].value_or(text) : text;
    else if (!line.empty() && !line.ends_with(' '))
      line += ' ';
  }
  return line.erase(line.find_last_not_of("; ") + 1);
}

std::string brief_sql(std::string_view sql) {
  constexpr std::size_t columns_end = 30;
  const std::vector<SqlToken> tokens = tokens_in(sql);
  const auto count = [&tokens](std::string_view words) {
    return std::count_if(tokens.begin(), tokens.end(),
                         [words](const SqlToken& token) { return is_listed(lower(token.text), words); });
  };
  const bool has_one_table = count("from join excluded using set") <= 1;
  std::string brief;
  for (std::size_t i = 0; i < tokens.size(); ++i) {
    const SqlToken& token = tokens[i];
    if (has_one_table && token.is_name() && i + 1 < tokens.size() && tokens[i + 1].text == ".") {
      ++i;
      continue;
    }
    if (equal_ignoring_case(token.text, "from") && equal_ignoring_case(tokens[0].text, "select") &&
        brief.size() > columns_end && brief.find('(') == std::string::npos)
      brief = brief.substr(0, tokens[0].text.size()) + " ... ";
    brief += token.is_name() ? token.name() : std::string(token.text);
  }
  return brief;
}

}  // namespace lockstep::application::postgres
