#include "sim/model/client_exit.hpp"

#include <memory>
#include <utility>

#include "sim/model/client_process.hpp"

namespace lockstep {
namespace {

struct CrashReason : Payload {
  explicit CrashReason(std::string words) : reason(std::move(words)) {}
  std::string text() const override { return reason; }
  std::string reason;
};

/// `co_await` it last. A coroutine cannot destroy its own frame, so an event does.
class Exit : public Waiter {
 public:
  Exit(ClientProcess& process, PayloadId reason)
      : Waiter(process.strand(), &Exit::due), process_(&process), reason_(reason) {}

  static bool await_ready() noexcept { return false; }
  void await_suspend(std::coroutine_handle<> /*caller*/) { strand().simulator().arm(*this, Duration(0)); }
  void await_resume() const noexcept {}

 private:
  static void due(Waiter& waiter) {
    auto& self = static_cast<Exit&>(waiter);  // NOLINT(*-static-cast-downcast): only an Exit has this callback
    ClientProcess& process = *self.process_;
    const PayloadId reason = self.reason_;
    Trace& trace = process.recorder().trace();
    const std::size_t before = trace.facts().size();
    process.crash();
    for (ClientProcess* task = &process.next_task(); task != &process; task = &task->next_task()) task->crash();
    trace.rewrite([&, index = std::size_t{0}](Fact& fact) mutable {
      if (index++ >= before && fact.kind == FactKind::crashed && fact.process == process.id()) fact.extra = reason;
    });
  }

  ClientProcess* process_;
  PayloadId reason_;
};

Task<void> exit_process(ClientProcess* process, PayloadId reason) { co_await Exit(*process, reason); }

}  // namespace

void crash_client(Client& client, std::string reason) {
  const PayloadId payload = client.add_payload(std::make_shared<CrashReason>(std::move(reason)));
  client.process().strand().spawn(exit_process(&client.process(), payload));
}

}  // namespace lockstep
