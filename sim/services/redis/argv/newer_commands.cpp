#include "sim/services/redis/argv/newer_commands.hpp"

#include <fmt/format.h>

#include <algorithm>
#include <array>

#include "sim/kernel/ascii.hpp"
#include "sim/services/redis/argv/command_facts.hpp"

namespace lockstep::redis {
namespace {

struct NewerCommands {
  std::string_view servers_have, names;
};

// From COMMAND LIST. Libraries send CLIENT SETINFO and CLIENT CAPA with each connection, and expect an old server's
// error.
constexpr auto newer_commands = std::to_array<NewerCommands>({
    {"Redis 8.8 and Valkey 9.1 have",
     "CLIENT|NO-TOUCH CLUSTER|MYSHARDID CLUSTER|SLOT-STATS CLUSTER|SYNCSLOTS HEXPIRE HEXPIREAT HEXPIRETIME HGETDEL "
     "HGETEX "
     "HPERSIST HPEXPIRE HPEXPIREAT HPEXPIRETIME HPTTL HSETEX HTTL MSETEX"},
    {"Redis 8.8 has",
     "ARCOUNT ARDEL ARDELRANGE ARGET ARGETRANGE ARGREP ARINFO ARINSERT ARLASTITEMS ARLEN ARMGET ARMSET ARNEXT AROP "
     "ARRING "
     "ARSCAN ARSEEK ARSET CLUSTER|MIGRATION DIGEST HOTKEYS INCREX TRIMSLOTS VADD VCARD VDIM VEMB VGETATTR VINFO "
     "VISMEMBER "
     "VLINKS VRANDMEMBER VRANGE VREM VSETATTR VSIM XACKDEL XCFGSET XDELEX XIDMPRECORD XNACK"},
    {"Valkey 9.1 has",
     "CLIENT|IMPORT-SOURCE CLUSTERSCAN CLUSTER|CANCELSLOTMIGRATIONS CLUSTER|FLUSHSLOT CLUSTER|GETSLOTMIGRATIONS "
     "CLUSTER|MIGRATESLOTS COMMANDLOG SCRIPT|SHOW"},
});

}  // namespace

std::string note_on_newer_command(std::span<const std::string_view> argv) {
  const std::string both = argv.size() > 1 ? fmt::format("{}|{}", argv[0], argv[1]) : "";
  std::string note;
  for (const NewerCommands& newer : newer_commands)
    for_each_word(newer.names, [&](std::string_view name) {
      if (equal_ignoring_case(name, argv[0]) || equal_ignoring_case(name, both))
        note = fmt::format(" ({} {}, but it is not modelled)", newer.servers_have, name);
    });
  std::replace(note.begin(), note.end(), '|', ' ');
  return note;
}

}  // namespace lockstep::redis
