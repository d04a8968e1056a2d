#include "sim/services/list/words.hpp"

#include <array>

#include "sim/kernel/ascii.hpp"
#include "sim/kernel/assert.hpp"
#include "sim/services/raft/words.hpp"
#include "sim/services/list/services.hpp"
#include "sim/trace/application_facts.hpp"
#include "sim/trace/store_operations.hpp"
#include "sim/trace/wire_operations.hpp"

namespace lockstep {
namespace {

// clang-format off
/// The protected store is no lock service, but has operations like one.
constexpr OperationWords store_operations[] = {
    {store::op::read,         "read",             Use::request, "read {resource}"},
    {store::op::write,        "write",            Use::request, "write {resource} = {value}"},
    {store::op::write_fenced, "fenced write",     Use::request, "write {resource} = {value} with token {token:number}"},
    {store::op::write_if,     "write if version", Use::request, "write {resource} = {value} if the version is unchanged"},
    {store::op::add,          "add",              Use::request, "add {value} to {resource}"},
    {store::op::decrement,    "decrement",        Use::request, "decrement {resource} if positive"},
    {store::op::raise_fence,  "raise fence",      Use::request, "raise the fence of {resource} to {token:number}"},
};
constexpr OperationWords wire_operations[] = {
    {wire::op::lock_request,  "lock request",     Use::message, "a request about {resource}"},
    {wire::op::lock_reply,    "lock reply",       Use::message, "a reply about {resource}"},
    {wire::op::other_data,    "TCP data",         Use::routine, "TCP data"},
};

constexpr OperationWords application_operations[] = {
    {application::op::command,   "Redis command", Use::request, {}, "", true},
    {application::op::statement, "SQL statement", Use::request, {}, "", true},
    {application::op::call,      "call",          Use::request, {}, "", true},
};

constexpr FactWords application_facts[] = {
    {application::fact::remark,  "remark",  "{payload}", "{process} {payload}"},
    {application::fact::fault,   "fault",   "{payload}", "{process} {payload}", true, false, FactMark::cut_off, "{payload}"},
    {application::fact::failure, "failure", "{payload}", "{process} {payload}", true, false, FactMark::lost, "fails"},
};
// clang-format on

/// The rows of all services by number, so that a long trace is told quickly.
struct Rows {
  Rows() {
    add(store_operations);
    add(wire_operations);
    add(ServiceWords{.operations = application_operations, .facts = application_facts});
    add(raft::words);
    for (const LockService* service : lock_services()) {
      add(*service->words);
      if (monitor.empty()) monitor = service->words->monitor;
    }
  }

  void add(const ServiceWords& words) {
    add(words.operations);
    for (const FactWords& row : words.facts) facts[static_cast<std::size_t>(row.kind)] = &row;
    for (const ErrorWords& row : words.errors) errors[static_cast<std::size_t>(row.error)] = row.name;
  }

  void add(std::span<const OperationWords> rows) {
    for (const OperationWords& row : rows) operations[static_cast<std::size_t>(row.operation)] = &row;
  }

  std::array<const OperationWords*, operations_max> operations{};
  std::array<const FactWords*, fact_kinds_max> facts{};
  std::array<std::string_view, 256> errors{"none", "closed"};
  std::string_view monitor;
};

const Rows& rows() {
  static const Rows all;
  return all;
}

}  // namespace

const OperationWords& words_of(Operation operation) {
  static constexpr OperationWords nothing{.name = "none"};
  if (operation == no_operation) return nothing;
  const OperationWords* row = rows().operations[static_cast<std::size_t>(operation)];
  SIM_ASSERT(row != nullptr, "every operation has a row in its service's words.cpp");
  return *row;
}

const ServiceWords* service_words_of(const Trace& trace) {
  for (const Fact& fact : trace.facts()) {
    if (fact.kind != FactKind::message_sent) continue;
    for (const LockService* service : lock_services())
      for (const OperationWords& row : service->words->operations)
        if (row.operation == fact.operation) return service->words;
  }
  return nullptr;
}

const RecordWords& record_words_of(const Trace& trace) {
  static constexpr RecordWords keys;
  const ServiceWords* const service = service_words_of(trace);
  if (service == nullptr || service->records.empty()) return keys;
  for (const RecordWords& words : service->records.subspan(1))
    for (const Fact& fact : trace.facts())
      if (fact.kind == FactKind::message_sent && words.made_by.has(fact.operation)) return words;
  return service->records.front();
}

ClockKind ttl_clock_of(const Trace& trace) {
  const ServiceWords* words = service_words_of(trace);
  return words == nullptr ? ClockKind::wall : words->ttl_clock;
}

const FactWords& words_of(FactKind kind) {
  static constexpr FactWords general;
  const FactWords* row = rows().facts[static_cast<std::size_t>(kind)];
  return row == nullptr ? general : *row;
}

std::string_view name_of(Operation operation) { return words_of(operation).name; }

std::string_view name_of(FactKind kind) {
  const std::string_view general = general_name_of(kind);
  return general.empty() ? words_of(kind).name : general;
}

std::string_view name_of(ReplyError error) { return rows().errors[static_cast<std::size_t>(error)]; }

std::string_view name_of(Role role) {
  switch (role) {
    case Role::client:
      return "client";
    case Role::node:
      return "node";
    case Role::store:
      return "store";
    case Role::monitor:
      break;
  }
  return rows().monitor;
}

bool is_message(Operation operation) {
  const Use use = words_of(operation).use;
  return use == Use::message || use == Use::routine;
}

bool is_routine(Operation operation) { return words_of(operation).use == Use::routine; }

std::vector<Operation> operations_of_command(std::string_view command, const ServiceWords& service) {
  std::vector<Operation> found;
  if (command.empty()) return found;
  for (const OperationWords& own : service.operations) {
    // Commands are in upper case: "set or keep" is no SET.
    const std::string_view first = own.name.substr(0, own.name.find(' '));
    const bool is_command = std::none_of(first.begin(), first.end(), [](char c) { return c >= 'a' && c <= 'z'; });
    if (!own.has_payload && !is_message(own.operation) &&
        ((is_command && equal_ignoring_case(first, command)) || equal_ignoring_case(own.also, command)))
      found.push_back(own.operation);
  }
  return found;
}

std::vector<Operation> all_operations() {
  std::vector<Operation> all;
  for (const OperationWords* row : rows().operations)
    if (row != nullptr && !wire::op::all.has(row->operation) && !application::op::all.has(row->operation))
      all.push_back(row->operation);
  return all;
}

std::vector<FactKind> all_fact_kinds() {
  std::vector<FactKind> all;
  for (std::size_t i = 0; i < fact_kinds_max; ++i)
    if (!name_of(static_cast<FactKind>(i)).empty() && !application::fact::is_one(static_cast<FactKind>(i)))
      all.push_back(static_cast<FactKind>(i));
  return all;
}

}  // namespace lockstep
