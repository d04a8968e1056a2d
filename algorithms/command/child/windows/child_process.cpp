// The adapters of real libraries need a POSIX shell and process groups, so no child is ever started.
#include "algorithms/command/child/child_process.hpp"

#include "sim/kernel/lock_error.hpp"

namespace lockstep {
namespace {

[[noreturn]] void refuse_child() {
  fail_lock("--lock-command needs Linux. On Windows, use WSL, or write the lock in Lua");
}

}  // namespace

// NOLINTBEGIN(readability-convert-member-functions-to-static): the header is that of all systems
ChildProcess::Pipe::Pipe() = default;
ChildProcess::Pipe::~Pipe() {}  // NOLINT(modernize-use-equals-default): on other systems it is not trivial
ChildProcess::ChildProcess(const std::string& /*command*/) { refuse_child(); }
ChildProcess::~ChildProcess() = default;

ChildProcess::Line ChildProcess::exchange_lines(std::string_view /*input*/, std::chrono::seconds /*timeout*/,
                                                std::size_t /*lines*/) {
  refuse_child();
}
// NOLINTEND(readability-convert-member-functions-to-static)

}  // namespace lockstep
