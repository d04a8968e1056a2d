// `lockstep schema`: the JSON Schema of a scenario file, for editors, and the tables of its reference page.
#include "lab/input/file_reading.hpp"
#include "lab/platform/files.hpp"
#include "lab/scenario/format/schema.hpp"

#include <CLI/CLI.hpp>
#include <memory>
#include <ostream>

#include "cli/common/commands.hpp"
#include "lab/scenario/format/reference.hpp"

namespace lockstep {

namespace {

int rewrite(const std::string& file, const CommandContext& context) {
  const std::string old = read_bytes(file).bytes;
  if (old.empty() || !platform::replace_file(file, with_tables(old)).empty()) {
    context.console.err << "lockstep schema: cannot read and write " << file << "\n";
    return bad_input;
  }
  return as_expected;
}

}  // namespace

Action add_schema(CLI::App& app, const CommandContext& context) {
  CLI::App* command = app.add_subcommand("schema", "Print the JSON Schema (draft 2020-12) of a scenario file");
  command->footer(
      "Examples:\n"
      "  lockstep schema > scenarios/scenario.schema.json\n"
      "  lockstep schema --reference docs/reference/scenario.md\n\n"
      "Most editors autocomplete and validate a scenario that names this file in \"$schema\".");
  auto page = std::make_shared<std::string>();
  command->add_option("--reference", *page, "Instead, regenerate the tables in this page: docs/reference/scenario.md")
      ->type_name("FILE");
  return [context, page] {
    if (!page->empty()) return rewrite(*page, context);
    context.console.out << scenario_schema_text();
    return static_cast<int>(as_expected);
  };
}

}  // namespace lockstep
