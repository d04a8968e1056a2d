// What only the trace of a failed application test has. No scenario can name these.
#pragma once

#include "sim/trace/fact.hpp"

// Each request and reply has its text as a payload. A request's `token` is 1 if it changes something.
namespace lockstep::application::op {
inline constexpr Operation command{189};    ///< to Redis
inline constexpr Operation statement{190};  ///< to PostgreSQL
inline constexpr Operation call{191};       ///< to a recorder or an HTTP service
inline constexpr OperationSet all{command, statement, call};
}  // namespace lockstep::application::op

// `value` is a payload: what the process does, without its name.
namespace lockstep::application::fact {
inline constexpr FactKind remark{188};
inline constexpr FactKind fault{189};  ///< other than a crash or a pause
inline constexpr FactKind failure{190};
constexpr bool is_one(FactKind kind) { return kind >= remark && kind <= failure; }
}  // namespace lockstep::application::fact
