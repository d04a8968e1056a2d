// --timing, --starts and --delays, which explore and explain share.
#pragma once

#include <CLI/CLI.hpp>
#include <string>
#include <vector>

namespace lockstep {

struct TimingTexts {
  std::string mode, starts, delays;
};

inline std::vector<CLI::Option*> add_timing_options(CLI::App& command, TimingTexts& texts) {
  return {command.add_option("--timing", texts.mode, "Search start times and delays too, or not (default: free)")
              ->type_name("free|fixed"),
          command.add_option("--starts", texts.starts, "When clients may start, or fixed (default: half of a run)")
              ->type_name("T..T"),
          command.add_option("--delays", texts.delays, "One-way delays, or fixed (default: up to 3 times the usual)")
              ->type_name("T..T")};
}

}  // namespace lockstep
