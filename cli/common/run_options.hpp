// The options that every command which runs a scenario shares: --seed, --until and --with.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "lab/scenario/run.hpp"
#include "lab/scenario/variation.hpp"

namespace lockstep {

/// The texts as typed. They are judged by `parse` and not by CLI11, which would say less about what is wrong.
struct RunOptionTexts {
  std::string seed;
  std::string until;
  std::vector<std::string> with;
};

/// Adds --seed, --until, --with and --variant to a command.
std::shared_ptr<RunOptionTexts> add_run_options(CLI::App& command);
/// Adds --variant, which becomes the first of the changes. Needs: the command has its --with, which is stored in `with`.
void add_variant_option(CLI::App& command, std::vector<std::string>& with);

struct ParsedRunOptions {
  RunOptions options;
  std::vector<Change> changes;
  std::string error;  ///< one sentence; empty: none
};
ParsedRunOptions parse(const RunOptionTexts& texts);

/// "/a=1; /b=2", as --with takes it. Semicolons in JSON texts would have to be written as \u003b. Returns what is wrong.
std::string read_changes(const std::string& text, std::vector<Change>& changes);

/// A whole number in decimal digits that fits.
std::optional<std::uint64_t> parse_whole_number(const std::string& text);

}  // namespace lockstep
