// A bound and its reason, for people.
#pragma once

#include "lab/search/tighten/tighten.hpp"

namespace lockstep::tightening {

/// "0.5026 %", "6.001 s". A length is rounded up.
std::string amount_text(Amount value, bool is_drift);

/// "From there on, alice's lease (9.9 s on a slow clock) can outlast the key on n1 (10 s on a fast clock)."
/// `unknown`: the kind of fault whose length is the bound. Empty: it has no terms.
std::string reason_text(const Tightened& bound, const std::string& unknown);

}  // namespace lockstep::tightening
