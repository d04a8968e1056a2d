#include "extras/confirm/stand_ins.hpp"

#include "extras/confirm/recipes.hpp"
#include "sim/model/world.hpp"

namespace lockstep::confirm {
namespace {

class StandIn final : public Service {
 public:
  StandIn(Recorder& recorder, ProcessId self, bool is_durable)
      : recorder_(recorder), self_(self), has_disk_(is_durable) {}

  Reply execute(const Request&, ProcessId, MessageId, WallTime) override { return {.outcome = Outcome::unknown}; }
  void lose_memory() override { recorder_.record({.kind = FactKind::memory_lost, .process = self_}); }
  bool has_disk() const override { return has_disk_; }

 private:
  Recorder& recorder_;
  ProcessId self_;
  bool has_disk_;
};

class StandIns final : public Installation {
 public:
  using Installation::Installation;

  std::unique_ptr<Service> node(std::size_t index, Recorder& recorder, ProcessId self) override {
    return std::make_unique<StandIn>(recorder, self, has_disk(deployment(), deployment().nodes[index]));
  }
};

}  // namespace

std::unique_ptr<Installation> install_stand_ins(const Deployment& deployment, World& world) {
  return make_installation<StandIns>(deployment, world);
}

}  // namespace lockstep::confirm
