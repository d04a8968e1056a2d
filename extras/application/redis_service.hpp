// Redis in a run: its connections, and its commands and expiries as steps.
#pragma once

#include "extras/application/command_text.hpp"
#include "extras/application/service.hpp"

namespace lockstep::application {

class RedisService final : public Service {
 public:
  RedisService(RunContext& run, Send send)
      : run_(run), send_(std::move(send)), redis_(run.simulator, run.test.initial, run.settings.real) {}

  void open(const Opening& opening) override;
  bool is_open(std::size_t connection) const override { return redis_.is_open(clients_.at(connection).id); }
  void close(std::size_t connection) override;
  void describe(std::size_t connection, const ProcessAction& request, Step& step) override;
  void receive(std::size_t connection, const ProcessAction& request) override;
  bool owes_reply(std::size_t connection) const override { return clients_.at(connection).unanswered != none; }
  void save(InitialData& initial) override { initial.commands = sent_by_setup_; }

  /// Expires the keys and the blocked commands that are due.
  void advance();
  std::vector<Access> lose_data() { return redis_.lose_data(); }
  void vary_statistics();
  /// Notes the expiries that are still to come.
  void finish();

 private:
  struct Client {
    std::uint64_t id = 0;
    std::int64_t socket = 0;
    std::size_t unanswered = none;  // the first such step
    ObservedRedis::Mode last_mode{};
  };

  void send_replies();

  RunContext& run_;
  Send send_;
  CommandTexts texts_{run_.test.initial};
  ObservedRedis redis_;
  std::map<std::size_t, Client> clients_;
  std::map<std::uint64_t, std::size_t> connections_;  // by id
  std::vector<InitialData::Sent> sent_by_setup_;
  Duration due_ = never;
};

}  // namespace lockstep::application
