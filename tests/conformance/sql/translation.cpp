#include "tests/conformance/sql/translation.hpp"

#include <algorithm>
#include <stdexcept>

namespace lockstep::conformance {
namespace {

using nlohmann::json;
using sql::Column;
using sql::StatementKind;
using sql::Term;
using sql::TermKind;

constexpr std::int64_t ms = 1'000'000;

template <class Value>
Value named(const std::string& name, std::initializer_list<std::pair<const char*, Value>> names) {
  for (const auto& [known, value] : names)
    if (name == known) return value;
  throw std::runtime_error("unknown word " + name);
}

Column column_of(const std::string& name) {
  return named<Column>(
      name, {{"owner", Column::owner}, {"until", Column::until}, {"version", Column::version}, {"n", Column::n}});
}

std::pair<const char*, const char*> names_of(sql::Error error) {  // with the code of PostgreSQL or MariaDB
  switch (error) {
    case sql::Error::duplicate_key:
      return {"duplicate_key", "23505 1062"};
    case sql::Error::lock_not_available:
      return {"lock_not_available", "55P03 -"};
    case sql::Error::lock_timeout:
      return {"lock_timeout", "- 1205"};
    case sql::Error::deadlock:
      return {"deadlock", "40P01 1213"};
    case sql::Error::serialization_failure:
      return {"serialization_failure", "40001 -"};
    case sql::Error::in_failed_transaction:
      return {"in_failed_transaction", "25P02 -"};
    case sql::Error::cancelled:
      return {"cancelled", "57014 1317"};
    case sql::Error::connection_lost:
      return {"connection_lost", ""};
    case sql::Error::none:
      break;
  }
  return {"", ""};
}

}  // namespace

sql::Value SqlWords::owner(const std::string& name) {
  const auto known = std::find(owners_.begin(), owners_.end(), name);
  const auto number = known - owners_.begin();
  if (known == owners_.end()) owners_.push_back(name);
  return number;
}

Term SqlWords::term(Column column, const json& value) {
  if (value.is_null()) return {TermKind::value, sql::null};
  if (value.is_string()) return {TermKind::value, owner(value.get<std::string>())};
  const std::int64_t unit = column == Column::until ? ms : 1;
  if (value.is_number()) return {TermKind::value, value.get<std::int64_t>() * unit};
  const auto member = value.begin();
  return {named<TermKind>(member.key(), {{"add", TermKind::sum}, {"now", TermKind::now}, {"clock", TermKind::clock}}),
          member->get<std::int64_t>() * unit};
}

sql::Terms SqlWords::terms(const json& columns) {
  sql::Terms terms{};
  for (const auto& [name, value] : columns.items()) {
    if (name == "name") continue;
    const Column column = column_of(name);
    terms[static_cast<std::size_t>(column)] = term(column, value);
  }
  return terms;
}

sql::Statement SqlWords::insert(sql::Table& table, const json& row) {
  return {.kind = StatementKind::insert, .key = table.key(row.at("name").get<std::string>()), .set = terms(row)};
}

sql::Statement SqlWords::statement(sql::Table& table, const json& step) {
  const std::string name = step.at("op").get<std::string>();
  sql::Statement statement = step.contains("row") ? insert(table, step.at("row")) : sql::Statement{};
  statement.kind = named<StatementKind>(name, {{"begin", StatementKind::begin},
                                      {"commit", StatementKind::commit},
                                      {"rollback", StatementKind::rollback},
                                      {"savepoint", StatementKind::savepoint},
                                      {"rollback_to_savepoint", StatementKind::rollback_to_savepoint},
                                      {"insert_unique", StatementKind::insert},
                                      {"insert_or_ignore", StatementKind::insert_or_ignore},
                                      {"insert_or_take_expired", StatementKind::insert_or_take_expired},
                                      {"update_if", StatementKind::update},
                                      {"delete_if", StatementKind::remove},
                                      {"select", StatementKind::select},
                                      {"select_for_update", StatementKind::select_for_update},
                                      {"select_for_share", StatementKind::select_for_share},
                                      {"advisory_lock", StatementKind::advisory_lock},
                                      {"try_advisory_lock", StatementKind::try_advisory_lock},
                                      {"advisory_unlock", StatementKind::advisory_unlock},
                                      {"advisory_unlock_all", StatementKind::advisory_unlock_all},
                                      {"advisory_holder", StatementKind::advisory_holder},
                                      {"set_lock_timeout", StatementKind::set_lock_timeout}});
  if (step.contains("key")) statement.key = table.key(step.at("key").get<std::string>());
  if (step.contains("set")) statement.set = terms(step.at("set"));
  if (step.contains("where")) {
    std::size_t i = 0;
    for (const json& condition : step.at("where")) {
      using Comparison = sql::Condition::Comparison;
      const Column column = column_of(condition.at(0).get<std::string>());
      statement.where.at(i++) = {column,
                                 named<Comparison>(condition.at(1).get<std::string>(),
                                                   {{"=", Comparison::equal}, {"<=", Comparison::at_most}, {">", Comparison::greater}}),
                                 term(column, condition.at(2))};
    }
  }
  statement.limit = step.value("limit", std::int64_t{0});
  statement.if_locked = named<sql::IfLocked>(step.value("mode", "wait"), {{"wait", sql::IfLocked::wait},
                                                                          {"nowait", sql::IfLocked::nowait},
                                                                          {"skip_locked", sql::IfLocked::skip_locked}});
  statement.id = step.value("id", std::int64_t{0});
  statement.shared = step.value("strength", "exclusive") == "shared";
  statement.until_transaction_ends = step.value("scope", "session") == "transaction";
  const char* const timeout = name == "set_lock_timeout" ? "ms" : "timeout_ms";
  const bool is_null = step.contains(timeout) && step.at(timeout).is_null();  // which counts as negative
  statement.timeout = is_null ? -1ms : step.value(timeout, std::int64_t{100'000}) * 1ms;
  return statement;
}

json SqlWords::rows(sql::Table& table, const std::vector<sql::FoundRow>& found) const {
  json list = json::array();
  for (const sql::FoundRow& one : found) {
    const auto value = [&](Column column, std::int64_t unit) {
      const sql::Value there = one.row[static_cast<std::size_t>(column)];
      return there == sql::null ? json() : json(there / unit);
    };
    const json owner = value(Column::owner, 1);
    list.push_back({{"name", table.at(one.key).name},
                    {"owner", owner.is_null() ? owner : json(owners_.at(owner.get<std::size_t>()))},
                    {"until", value(Column::until, ms)},
                    {"version", value(Column::version, 1)},
                    {"n", value(Column::n, 1)}});
  }
  return list;
}

json SqlWords::reply(sql::Table& table, const sql::Result& result, const std::string& operation, bool mariadb) const {
  static constexpr const char* states[] = {"none", "open", "failed", "closed"};
  json reply = {{"tx", states[static_cast<std::size_t>(result.transaction)]}};
  if (result.error != sql::Error::none) {
    const auto [name, codes] = names_of(result.error);
    const std::string both = codes;
    reply["error"] = name;
    if (both.empty()) return reply;
    if (mariadb)
      reply["code"] = std::stoi(both.substr(both.find(' ') + 1));
    else
      reply["code"] = both.substr(0, both.find(' '));
  } else if (operation.rfind("select", 0) == 0) {
    reply["found"] = rows(table, result.found);
  } else if (operation.find("advisory") != std::string::npos) {
    const bool counts = mariadb && operation == "advisory_unlock_all";
    if (result.value == sql::null)
      reply["value"] = nullptr;
    else if (operation == "advisory_holder")
      reply["value"] = owners_.at(static_cast<std::size_t>(result.value));
    else
      reply["value"] = counts ? json(result.value) : json(result.value != 0);
  } else if (operation.rfind("insert", 0) == 0 || operation == "update_if" || operation == "delete_if") {
    reply["rows"] = result.rows;
    if (mariadb && operation == "update_if") reply["matched"] = result.matched;
  }
  return reply;
}

}  // namespace lockstep::conformance
