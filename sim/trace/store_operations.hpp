// The operations of the protected store, which every run may have: what its facts (store_read, store_written,
// store_rejected) say was asked of it. sim/model/store_requests.hpp has the functions that build such requests.
#pragma once

#include "sim/trace/operation.hpp"

// clang-format off
namespace lockstep::store::op {

inline constexpr Operation read{11};          ///< a register and its version
inline constexpr Operation write{12};         ///< plain write, nothing checked
inline constexpr Operation write_fenced{13};  ///< write with a fencing token: smaller tokens are rejected
inline constexpr Operation write_if{14};      ///< compare-and-set on the version
inline constexpr Operation add{15};           ///< add to a counter, nothing checked (HINCRBY): may go below zero
inline constexpr Operation decrement{16};     ///< atomic decrement-and-test: refused at zero
inline constexpr Operation raise_fence{17};   ///< tell the store our fencing token, so that older ones are rejected from now on

/// What the store itself tests, in the same step: right with a lock or without one.
inline constexpr OperationSet tested{write_if, decrement};
inline constexpr OperationSet writes{write, write_fenced, write_if, add, decrement};

}  // namespace lockstep::store::op
// clang-format on
