// Every lock against every kind of fault: for each pair, the worst that a search over one such fault finds.
//
// The scenario is always the same: a worker holds the lock, reads, works and writes, and two others
// contend for it. lab/search/README.md says what each column searches.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "algorithms/registry.hpp"
#include "lab/scenario/format/scenario.hpp"

namespace lockstep::matrix {

enum class Trouble : std::uint8_t {
  none,           ///< a calm day: what breaks here needs no fault
  holder_crash,   ///< the worker crashes while it has the lock
  holder_pause,   ///< it is stopped while it has the lock
  pause_before,   ///< it is stopped while the answer is on its way that gives it the lock
  server_clock,   ///< the wall clock of a server jumps forward
  client_clock,   ///< that of another client is ahead
  server_restart, ///< a server restarts, with what it has on its disk
  failover,       ///< the server that has the lock is cut off from the others, and dies
  late_release,   ///< the release is held back on its way
  partition,      ///< the worker is cut off from some or all servers
};

struct TroubleWords {
  Trouble trouble{};
  std::string_view name;     ///< on the command line, such as "holder-pause"
  std::string_view heading;  ///< of its column, in two lines at most; nothing: a star beside the lock's name says it
  std::string_view text;     ///< what happens
};
std::span<const TroubleWords> troubles();

/// What broke, the worst of it.
enum class Harm : std::uint8_t {
  none,
  nobody,  ///< nobody gets the lock any more
  touched, ///< a client removed or prolonged another's lock
  both,    ///< two were inside who exclude each other
  data,    ///< and the data suffered
  absent,  ///< there is no such thing here: a single server has no failover
  blocks,  ///< others wait while the fault lasts; less severe than `nobody`
};
std::string_view word_of(Harm harm);

struct Cell {
  std::string lock;
  Trouble trouble{};
  Harm harm = Harm::absent;
  bool needs_second_fault = false;  ///< a partition that is harmless by itself
  std::uint64_t runs = 0;
};

/// The cell's witness.
/// Nothing: the lock's service has no other servers that could take over. `fenced`: the store looks at fencing tokens, and
/// the lock brings them, if it can. `watches`: the programs watch the lock's loss signal, if it has one.
std::optional<Scenario> story_of(const Algorithm& lock, Trouble trouble, bool fenced, bool watches = false,
                                 const LockCommand& command = {});

struct MatrixOptions {
  bool fenced = false;
  std::size_t jobs = 1;  ///< threads
  std::function<void(std::size_t done, std::size_t total)> progress = [](std::size_t, std::size_t) {};
  std::function<bool()> is_interrupted = [] { return false; };
  bool watches = false;
  LockCommand lock_command{};  ///< for the row of the lock "command"
};

/// A row of cells for each lock, in the order of troubles(). Nothing when it was interrupted.
std::optional<std::vector<Cell>> run_all(const std::vector<const Algorithm*>& locks, const MatrixOptions& options);

/// The table, for a terminal or, in Markdown, for a page.
std::string table_text(const std::vector<Cell>& cells, bool markdown);

}  // namespace lockstep::matrix
