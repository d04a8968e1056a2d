// The options of the commands that run real code. `lockstep` reads them for its help and completions, and then starts
// `lockstep-real`, which reads them again and does the work.
#pragma once

#include <memory>
#include <string>

#include "cli/common/command_context.hpp"
#include "cli/common/run_options.hpp"
#include "lab/scenario/batch.hpp"

namespace lockstep {

struct ConfirmArguments {
  std::string path, repeat = "5", server, out;
  std::shared_ptr<RunOptionTexts> run;
  bool is_exact = false, details = false, wants_json = false;
};

struct ApplicationArguments {
  std::string command, replay;
  std::size_t jobs = default_jobs();
  bool confirms = false;
};

/// Each adds its subcommand. The result is filled when the command line is parsed.
std::shared_ptr<ConfirmArguments> declare_confirm(CLI::App& app);
std::shared_ptr<ApplicationArguments> declare_application(CLI::App& app);

}  // namespace lockstep
