#include "extras/confirm/stepped_redis.hpp"

#include <fmt/format.h>

#include <boost/asio/read_until.hpp>
#include <boost/asio/write.hpp>

#include "extras/confirm/real_server.hpp"
#include "lab/scenario/format/reader.hpp"

namespace lockstep::confirm {
namespace {

constexpr std::string_view one_node = R"({"duration": "1s", "nodes": {"count": 1}, "algorithm": {"name": "set-token"},
                                          "clients": {"any": {"does": [{"sleep": "1s"}]}}})";

class SteppedRedis final : public application::RealRedis {
 public:
  explicit SteppedRedis(const std::string& program_folder)
      : scenario_(read_scenario_text(one_node, "", "").scenario.value()),
        clock_(find_clock_shim(program_folder), folder_.make("clock", true), 0ns),
        server_(pacer_, {scenario_, scenario_.nodes[0], recipe_of(scenario_)->find("", scenario_), "data", {}}, folder_,
                folder_.make("node", true), &clock_) {
    clock_.stop_at(Process::unix_epoch_of_start);
    while (!server_.is_ready()) {
      pacer_.step();
      server_.poll();
    }
    ask({"CONFIG", "SET", "notify-keyspace-events", ""});
  }

  std::string product() const override { return server_.product(); }

  void set_clock(Duration wall) override {
    clock_.stop_at(wall);
    settle(0);
  }

  void execute(std::uint64_t connection, const application::Command& command) override {
    settle(send(connection, command));
  }

  void close(std::uint64_t connection) override {
    if (sockets_.erase(connection) > 0) settle(0);
  }

  void lose_data() override {
    ask({"FLUSHALL"});
    ask({"SCRIPT", "FLUSH"});
  }

  std::string take_output(std::uint64_t connection) override {
    std::string output;
    IoError error;
    for (Tcp::socket& socket = socket_of(connection); socket.available(error) > 0; settle(0)) {
      std::array<char, 16384> block;
      output.append(block.data(), socket.read_some(boost::asio::buffer(block), error));
    }
    return output;
  }

 private:
  static constexpr std::uint64_t own_connection = 0;

  static void check(const IoError& error) {
    if (error) throw CannotEnact("the real Redis does not answer: " + error.message());
  }

  Tcp::socket& socket_of(std::uint64_t connection) {
    const auto [entry, is_new] = sockets_.try_emplace(connection, pacer_.io());
    if (IoError error; is_new) {
      check(entry->second.connect(server_.address(), error));
      check(entry->second.set_option(Tcp::no_delay(true), error));
    }
    return entry->second;
  }

  std::size_t send(std::uint64_t connection, const application::Command& command) {
    std::string bytes = fmt::format("*{}\r\n", command.size());
    for (const std::string& word : command) bytes += fmt::format("${}\r\n{}\r\n", word.size(), word);
    IoError error;
    boost::asio::write(socket_of(connection), boost::asio::buffer(bytes), error);
    check(error);
    return bytes.size();
  }

  void ask(const application::Command& command) {
    send(own_connection, command);
    std::string reply;
    IoError error;
    boost::asio::read_until(socket_of(own_connection), boost::asio::dynamic_buffer(reply), '\n', error);
    check(error);
  }

  /// Each PING takes a turn of the server's event loop. In a turn it accepts a client, or reads 16 kB, or replies.
  void settle(std::size_t unread) {
    for (std::size_t turns = 3 + unread / 8192; turns > 0; --turns) ask({"PING"});
  }

  Scenario scenario_;
  TemporaryFolder folder_;
  Pacer pacer_{[] { return false; }};
  ShiftedClock clock_;
  RealServer server_;
  std::map<std::uint64_t, Tcp::socket> sockets_;
};

}  // namespace

std::unique_ptr<application::RealRedis> start_stepped_redis(const std::string& program_folder) {
  return std::make_unique<SteppedRedis>(program_folder);
}

}  // namespace lockstep::confirm
