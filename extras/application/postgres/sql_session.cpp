#include "extras/application/postgres/sql_session.hpp"

#include <fmt/ranges.h>

#include <algorithm>

#include "sim/kernel/ascii.hpp"

namespace lockstep::application::postgres {
namespace {

/// One format stands for all values, and none for text.
std::vector<std::optional<std::string>> value_texts(WireMessage& message, std::vector<std::int64_t> types,
                                                    std::vector<std::int64_t> formats) {
  const auto values = message.values();
  types.resize(values.size());
  formats.resize(values.size(), formats.empty() ? 0 : std::int64_t{formats[0]});
  std::vector<std::optional<std::string>> texts;
  for (std::size_t i = 0; i < values.size(); ++i) texts.push_back(value_text(values[i], types[i], formats[i] == 1));
  return texts;
}

std::string result_text(std::string_view tag, const SqlRequest& request) {
  if (request.rows > 1) return fmt::format("{} and {} more", request.first_row, request.rows - 1);
  if (request.rows == 1) return request.first_row == "''" ? "done" : request.first_row;
  const std::string_view count = tag.substr(tag.rfind(' ') + 1);
  if (count.find_first_not_of("0123456789") == std::string_view::npos)
    return fmt::format("{} {}", count, count == "1" ? "row" : "rows");
  const bool is_undone =
      tag == "ROLLBACK" && !request.statements.empty() && request.statements.back().begins_with("commit end");
  return is_undone ? "ROLLBACK" : request.result;
}

bool is_setting(const SqlStatement& statement) {
  return (statement.begins_with("set reset listen unlisten prepare deallocate discard") &&
          !statement.has("local constraints")) ||
         (statement.begins_with("select") && statement.has("set_config") && !statement.has("from"));
}

}  // namespace

void SqlSession::read_columns(WireMessage description, Prepared& prepared) {
  prepared.column_types.resize(static_cast<std::uint16_t>(description.integer(2)));
  prepared.column_names.clear();
  for (std::int64_t& type : prepared.column_types) {
    prepared.column_names.emplace_back(description.text());
    description.bytes(6);
    type = description.integer(4);
    description.bytes(8);
  }
}

void SqlSession::bind(WireMessage message, SqlRequest& request) {
  const std::string name(message.text());
  Portal& portal = portals_[name];
  portal.prepared_name = message.text();
  const Prepared& prepared = prepared_[portal.prepared_name];
  const std::vector<std::int64_t> formats = message.integers(2);
  portal.sql = with_parameters(prepared.sql, value_texts(message, prepared.parameter_types, formats));
  portal.result_formats = message.integers(2);
  request.bound[name] = portal.sql;
}

SqlRequest SqlSession::read_request(std::string bytes) {
  SqlRequest request{std::move(bytes)};
  const std::string lowered = lower(request.bytes);
  is_isolated |= lowered.find("serializable") != std::string::npos || lowered.find("repeatable") != std::string::npos;
  const auto add = [&](const std::string& sql, const std::string& shown) {
    for (SqlStatement& statement : statements_in(sql)) request.statements.push_back(std::move(statement));
    request.sql += (request.sql.empty() ? "" : "; ") + shown;
  };
  const auto execute = [&](const std::string& sql, const std::string& shown) {
    add(sql, shown);
    request.executes = true;
    is_in_pipeline_ = true;
  };
  bool prepares = false;
  for (std::string_view rest = request.bytes; std::optional<WireMessage> message = next_message(rest);) {
    const char type = message->type;
    prepares |= type == 'P' || type == 'B';
    if (type == 'P') {
      request.prepared_name = message->text();
      prepared_[request.prepared_name] = {std::string(message->text()), message->integers(4)};
    } else if (type == 'B') {
      bind(*message, request);
    } else if (type == 'D' && message->bytes(1) == "S") {
      request.prepared_name = message->text();
    } else if (type == 'E') {
      const std::string name(message->text());
      const Portal& portal = portals_[name];
      request.bound.erase(name);
      request.prepared_name = portal.prepared_name;
      request.result_formats = portal.result_formats;
      execute(prepared_[portal.prepared_name].sql, portal.sql);
    } else if (type == 'Q') {
      const std::string sql(message->text());
      execute(sql, with_parameters(sql, {}));
    } else if (type == 'F') {
      execute("FUNCTION", "a function call");
    } else if (type == 'c' || type == 'f') {
      execute("COPY FROM STDIN", "the data of COPY");
    } else if (type == 0 && message->integer(4) == cancel_code) {
      execute("CANCEL", "a cancel request");
    } else if (type == 'S' && !request.executes && is_in_pipeline_) {
      execute("COMMIT", "the end of a pipeline");
    }
    if (type == 'S' || type == 'Q' || type == 'c' || type == 'F') is_in_pipeline_ = false;
  }
  if (prepares && !request.executes) {
    const std::string& sql = prepared_[request.prepared_name].sql;
    add(sql, "PREPARE " + with_parameters(sql, {}));
  }
  return request;
}

void SqlSession::read_reply(WireMessage message, SqlRequest& request, Secrets& secrets) {
  Prepared& prepared = prepared_[request.prepared_name];
  if (message.type == 'Z') {
    is_ready = true;
    is_in_transaction = message.body != "I";
  } else if (message.type == 'K' && announced_pid == 0) {
    announced_pid = message.integer(4);
  } else if (message.type == '1') {
    request.is_parsed = true;
  } else if (message.type == 't') {
    prepared.parameter_types = message.integers(4);
  } else if (message.type == 'T') {
    read_columns(message, prepared);
  } else if (message.type == 'D' && request.rows++ == 0) {
    std::vector<std::string> texts;
    for (const auto& text : value_texts(message, prepared.column_types, request.result_formats))
      texts.push_back(text.value_or("?"));
    for (std::size_t i = 0; i < std::min(texts.size(), prepared.column_names.size()); ++i)
      if (const std::string_view text = texts[i]; text.starts_with('\''))
        secrets.add_named(prepared.column_names[i], text.substr(1, text.size() - 2));
    request.first_row = texts.size() == 1 ? texts[0] : fmt::format("({})", fmt::join(texts, ", "));
  } else if (message.type == 'C' || message.type == 's') {
    request.result = result_text(message.text(), request);
    request.rows = 0;
    if (message.whole.find("ROLLBACK") != std::string_view::npos && !request.statements.empty() &&
        !request.statements.back().has("to"))
      uncommitted_settings_.clear();
  } else if (message.type == 'E') {
    request.error_code = message.error_field('C');
    request.result = fmt::format("{}: {}", message.error_field('V'), message.error_field('M'));
  }
}

void SqlSession::complete(const SqlRequest& request) {
  const std::string sync = wire_message('S', "");
  std::string_view rest = request.bytes;
  while (const std::optional<WireMessage> message = next_message(rest))
    if (message->type == 0)
      prelude.emplace_back(message->whole);
    else if (message->type == 'C' || (message->type == 'P' && request.is_parsed && !message->body.starts_with('\0')))
      prelude.push_back(std::string(message->whole) + sync);
  if (request.executes && request.error_code.empty())
    for (const SqlStatement& statement : statements_in(request.sql)) {
      has_temporary_table |= statement.begins_with("create") && statement.words.size() > 1 &&
                             is_listed(statement.words[1], "temp temporary") && !statement.has("drop");
      listens |= statement.begins_with("listen");
      if (is_setting(statement))
        (statement.begins_with("prepare deallocate") ? prelude : uncommitted_settings_)
            .push_back(query_message(statement.sql));
    }
  if (is_in_transaction) return;
  prelude.insert(prelude.end(), uncommitted_settings_.begin(), uncommitted_settings_.end());
  uncommitted_settings_.clear();
}

}  // namespace lockstep::application::postgres
