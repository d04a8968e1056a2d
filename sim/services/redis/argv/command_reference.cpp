#include "sim/services/redis/argv/command_reference.hpp"

#include <algorithm>

#include "sim/services/redis/argv/command_table.hpp"
#include "sim/services/redis/argv/commands/commands.hpp"

namespace lockstep::redis {
namespace {

constexpr const char* introduction =
    "# Commands of a simulated Redis node\n\n"
    "Generated from the command table (`redis-conformance --commands > tests/services/redis/commands.md`) and checked by a test.\n"
    "These are the commands of the argv interface; [redis.md](../../../docs/explanation/redis.md) lists those that also have a typed request.\n"
    "Commands marked *not modelled* have their arity and flags, and return an error that says so.\n\n"
    "*Arguments* excludes the command and subcommand names. *Writes*, *reads*: modifies or reads data. *Needs memory*:\n"
    "rejected with `OOM` at `maxmemory`. *Blocks*: may wait for another client. *Not in scripts*, *not in MULTI*:\n"
    "rejected there. *While busy*: allowed while a script blocks the server.\n"
    "*Newer*: [not in Redis 7.0](../../../docs/explanation/redis.md#redis-8-and-valkey).\n\n"
    "| command | arguments | flags |\n"
    "| --- | --- | --- |\n";

std::string shown_name(std::string_view name) {
  std::string shown(name);
  for (char& c : shown) c = c == '|' ? ' ' : c >= 'a' && c <= 'z' ? static_cast<char>(c - 'a' + 'A') : c;
  return shown;
}

std::string shown_arguments(const CommandSpec& spec) {
  const int words = 1 + static_cast<int>(std::count(spec.name.begin(), spec.name.end(), '|'));
  const int least = (spec.arity < 0 ? -spec.arity : spec.arity) - words;
  std::string shown = least == 0 ? "none" : std::to_string(least);
  if (spec.arity < 0) shown = least <= 0 ? "any" : shown + " or more";
  return shown;
}

std::string shown_flags(const CommandSpec& spec) {
  constexpr struct {
    CommandSpec::Flag flag;
    const char* words;
  } flags[] = {{CommandSpec::write, "writes"},
               {CommandSpec::readonly, "reads"},
               {CommandSpec::deny_oom, "needs memory"},
               {CommandSpec::blocking, "blocks"},
               {CommandSpec::no_script, "not in scripts"},
               {CommandSpec::no_multi, "not in MULTI"},
               {CommandSpec::allow_busy, "while busy"},
               {CommandSpec::newer, "newer"}};
  std::string shown;
  for (const auto& one : flags)
    if (spec.has(one.flag)) shown += (shown.empty() ? "" : ", ") + std::string(one.words);
  if (spec.run == commands::not_modelled || spec.run == commands::cluster_unmodelled)
    shown += shown.empty() ? "not modelled" : "; not modelled";
  return shown;
}

}  // namespace

std::string command_reference() {
  std::string page = introduction;
  for (const CommandSpec& spec : all_commands()) {
    if (spec.run == nullptr) continue;  // its subcommands follow
    page += "| `" + shown_name(spec.name) + "` | " + shown_arguments(spec) + " | " + shown_flags(spec) + " |\n";
  }
  return page;
}

}  // namespace lockstep::redis
