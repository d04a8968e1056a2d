// What any operation, fact or error of a trace is called, whichever service it belongs to.
#pragma once

#include <vector>

#include "sim/service/words.hpp"
#include "sim/trace/trace.hpp"

namespace lockstep {

/// Needs: a row in the words.cpp of its service.
const OperationWords& words_of(Operation operation);
/// Of a service's own kind; a general one has no words beside its name.
const FactWords& words_of(FactKind kind);

std::string_view name_of(Operation operation);
std::string_view name_of(FactKind kind);
std::string_view name_of(ReplyError error);
std::string_view name_of(Role role);

/// Whether it goes from server to server, so that no reply answers it.
bool is_message(Operation operation);
/// Whether it does so all the time: pictures leave it out.
bool is_routine(Operation operation);

/// Of the service that the trace's clients ask; nullptr: they ask none.
const ServiceWords* service_words_of(const Trace& trace);
/// For the records that its clients ask for.
const RecordWords& record_words_of(const Trace& trace);
/// Its ServiceWords::ttl_clock.
ClockKind ttl_clock_of(const Trace& trace);

/// The requests that are this command with any arguments: "SET NX PX" of "SET", or a script of "EVAL".
std::vector<Operation> operations_of_command(std::string_view command, const ServiceWords& service);

/// All that a simulation has, in the order of their numbers.
std::vector<Operation> all_operations();
std::vector<FactKind> all_fact_kinds();

}  // namespace lockstep
