// The workload `lua`: what a run costs with each example in Lua, beside the built-in lock that it copies.
#pragma once

namespace lockstep::bench {

/// `seconds`: CPU time for each pair.
void print_lua_twins(double seconds, bool json);

}  // namespace lockstep::bench
