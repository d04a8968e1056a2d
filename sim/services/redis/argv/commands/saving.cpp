// What writes to the disk when it is told to: SAVE, BGSAVE, BGREWRITEAOF.
// Source: redis/redis 7.0, src/rdb.c (saveCommand, bgsaveCommand), src/aof.c (bgrewriteaofCommand).
#include "sim/services/redis/argv/commands/commands.hpp"
#include "sim/services/redis/argv/engine.hpp"
#include "sim/services/redis/persistence.hpp"

namespace lockstep::redis::commands {

// A server without a disk has nothing to lose. With snapshots, the client would have to wait for this one.
RespReply save(Call& call) {
  const Persistence* disk = call.engine.disk();
  if (disk != nullptr && disk->takes_snapshots())
    return call.engine.unmodelled(error("ERR SAVE is not modelled by this simulated server; there is BGSAVE"));
  return ok();
}

RespReply bgsave(Call& call) {
  if (call.count() > 2 || (call.count() == 2 && !call.word(1, "schedule"))) return syntax_error();
  Persistence* disk = call.engine.disk();
  if (disk != nullptr && disk->takes_snapshots() && !disk->save_now())
    return error("ERR Background save already in progress");
  return status("Background saving started");
}

// It changes no content.
RespReply bgrewriteaof(Call&) { return status("Background append only file rewriting started"); }

}  // namespace lockstep::redis::commands
