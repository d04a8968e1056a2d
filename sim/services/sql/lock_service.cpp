#include "sim/services/sql/lock_service.hpp"

#include "sim/model/world.hpp"
#include "sim/services/sql/database_server.hpp"
#include "sim/services/sql/settings.hpp"

namespace lockstep::sql {
namespace {

constexpr Word products[] = {{"postgresql", "PostgreSQL: reads first, then locks the rows it found"},
                             {"mariadb", "MariaDB with InnoDB: locks first, and then reads"}};
constexpr Word isolations[] = {{"read_committed", "a statement sees what was committed when it began"},
                               {"repeatable_read", "a whole transaction reads from one snapshot"}};

using Settings = DatabaseSettings;

constexpr Setting rows[] = {
    setting<&Settings::product>("product", "the database product to model").one_of(products),
    setting<&Settings::isolation>("isolation", "transaction isolation level")
        .one_of(isolations).by_default("PostgreSQL read_committed; MariaDB repeatable_read").quiet(),
    setting<&Settings::lock_timeout>("lock_timeout", "how long a statement waits for a row lock, or \"forever\"")
        .or_word("forever", Settings::never).by_default("PostgreSQL forever; MariaDB 50 s").quiet(),
    setting<&Settings::idle_timeout>("idle_timeout", "idle time after which a session is terminated, or \"never\"")
        .or_word("never", Settings::never).by_default("PostgreSQL never; MariaDB 8 h").quiet(),
    setting<&Settings::idle_in_transaction_timeout>(
        "idle_in_transaction_timeout", "idle time in an open transaction after which a session is terminated")
        .or_word("never", Settings::never).quiet(),
    setting<&Settings::deadlock_timeout>(
        "deadlock_timeout", "how long a statement waits before PostgreSQL checks for a deadlock")
        .quiet(),
    setting<&Settings::keep_alive>(
        "keep_alive", "TCP keepalive: time after which an unreachable client is considered dead")
        .quiet(),
    setting<&Settings::has_lock_rows>(
        "lock_rows", "the rows that SELECT ... FOR UPDATE locks exist from the start")
        .quiet(),
    setting<&Settings::is_pooled>(
        "pooled", "connections are pooled per transaction, as in PgBouncer's transaction mode")
        .quiet(),
};

class SqlInstallation : public Installation {
 public:
  using Installation::Installation;

  std::unique_ptr<Service> node(std::size_t index, Recorder& recorder, ProcessId self) override {
    const NodeSpec& spec = deployment().nodes[index];
    auto made = std::make_unique<DatabaseServer>(recorder, self, spec.own.as<Settings>(),
                                                 world().choices().stream("server/" + spec.name + "/waiters"));
    server_ = made.get();
    return made;
  }
  void add_register(std::size_t, Resource name, std::int64_t value) override { server_->add_register(name, value); }

 private:
  DatabaseServer* server_ = nullptr;  // there is one
};

void check(Deployment& deployment, const Demands&, Complaints& complaints) {
  if (deployment.nodes.size() > 1)
    complaints.expected("/nodes", "one database (replicas are not simulated)", std::to_string(deployment.nodes.size()));
}

Duration tcp_keep_alive(const NodeSpec& node) { return node.own.as<Settings>().keep_alive; }

constexpr Setup setups[] = {{.servers = Servers::one,
                             .text = "single-node PostgreSQL",
                             .scenario = R"({"nodes": {"service": "sql", "names": ["postgresql"]}})",
                             .first = "postgresql",
                             .keeps_data = true}};

}  // namespace

constexpr ObjectSettings database_settings = describes<Settings>("database", "SQL database settings", rows);

const LockService& lock_service() {
  static constexpr LockService service{.name = "sql",
                                       .text = "a SQL database: PostgreSQL or MariaDB",
                                       .words = &words,
                                       .node = &database_settings,
                                       .install = make_installation<SqlInstallation>,
                                       .setups = setups,
                                       .keeps_store = true,
                                       .check = check,
                                       .tcp_keep_alive = tcp_keep_alive};
  return service;
}

}  // namespace lockstep::sql
