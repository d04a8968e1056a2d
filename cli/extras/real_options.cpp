#include "cli/extras/real_options.hpp"

#include <CLI/CLI.hpp>

namespace lockstep {

std::shared_ptr<ConfirmArguments> declare_confirm(CLI::App& app) {
  CLI::App* command =
      app.add_subcommand("confirm", "Run a scenario with the real library on real servers, and compare");
  command->footer(
      "Examples:\n"
      "  lockstep confirm found.json --lock-command 'python3 my_lock.py'\n"
      "  lockstep confirm found.json --lock-command adapters/workers/redisson --out confirmed\n\n"
      "Exit status: 0 the real runs agree with the simulation, 1 they differ, 2 it could not be enacted.");
  auto arguments = std::make_shared<ConfirmArguments>();
  command->add_option("SCENARIO", arguments->path, "A scenario file, or a name from the catalogue")
      ->type_name("")
      ->required();
  command->add_option("--repeat", arguments->repeat, "Number of real runs (default: 5)")->type_name("N");
  command
      ->add_option("--server", arguments->server,
                   "redis-server, etcd, postgres or ZooKeeper's folder (default: from PATH)")
      ->type_name("PATH");
  command->add_flag("--exact", arguments->is_exact, "Keep all times and lengths, however close to a threshold");
  command->add_option("--out", arguments->out, "Save the scenario and both timelines in this folder")
      ->type_name("FOLDER");
  command->add_flag("--details", arguments->details, "Also each real run");
  command->add_flag("--json", arguments->wants_json, "Print one JSON object");
  arguments->run = add_run_options(*command);
  return arguments;
}

std::shared_ptr<ApplicationArguments> declare_application(CLI::App& app) {
  CLI::App* command =
      app.add_subcommand("application", "Search an application test for pytest, Vitest, Jest or node --test");
  command->footer("Examples:\n  pytest examples/python/application");
  auto arguments = std::make_shared<ApplicationArguments>();
  command->add_option("COMMAND", arguments->command, "Starts the test under an adapter")->type_name("")->required();
  command->add_option("--replay", arguments->replay, "Run only this saved failure")->type_name("FILE");
  command->add_option("--jobs", arguments->jobs, "Threads (default: one per core)")
      ->type_name("N")
      ->check(CLI::Range(1, 1024).description(""));
  command->add_flag("--confirm", arguments->confirms, "Repeat a failure on a real redis-server");
  return arguments;
}

}  // namespace lockstep
