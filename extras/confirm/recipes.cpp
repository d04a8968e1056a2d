#include "extras/confirm/recipes.hpp"

#include <fmt/format.h>
#include <unistd.h>

#include <algorithm>
#include <csignal>
#include <cstdlib>
#include <sstream>

#include "extras/confirm/database_password.hpp"
#include "extras/confirm/error.hpp"
#include "sim/services/etcd/settings.hpp"
#include "sim/services/redis/settings.hpp"
#include "sim/services/sql/settings.hpp"
#include "sim/services/zookeeper/settings.hpp"

namespace lockstep::confirm {
namespace {

namespace fs = std::filesystem;
using namespace std::string_literals;
using namespace std::string_view_literals;
using Sentences = std::vector<std::string>;

bool is_program(const fs::path& path) {
  std::error_code error;
  return fs::is_regular_file(path, error) && access(path.c_str(), X_OK) == 0;
}

/// Empty: neither on the PATH nor in `further`.
std::string look_up(std::string_view name, const std::vector<fs::path>& further = {}) {
  const char* const path = std::getenv("PATH");
  std::vector<fs::path> folders;
  std::istringstream list(path != nullptr ? path : "");
  for (std::string folder; std::getline(list, folder, ':');) folders.emplace_back(folder);
  folders.insert(folders.end(), further.begin(), further.end());
  for (const fs::path& folder : folders)
    if (is_program(folder / name)) return fs::absolute(folder / name);
  return "";
}

std::string find_program(const std::string& chosen, std::string_view name, std::string_view package,
                         const std::vector<fs::path>& further = {}) {
  if (!chosen.empty()) {
    if (is_program(chosen)) return fs::absolute(chosen);
    if (std::string found = look_up(chosen); !found.empty()) return found;
    throw CannotEnact(fmt::format("--server: {} is no program", chosen));
  }
  if (std::string found = look_up(name, further); !found.empty()) return found;
  throw CannotEnact(fmt::format("{} is not on the PATH. On Debian or Ubuntu: apt-get install {}", name, package));
}

void check_single(const Scenario& scenario, Sentences& problems) {
  if (scenario.nodes.size() > 1)
    problems.push_back(fmt::format(
        "/nodes: only a single {0} server is started, not {1}. Try --with '/nodes={{\"service\": \"{2}\"}}'",
        recipe_of(scenario)->title, scenario.nodes.size(), scenario.service));
}

/// The digits and dots behind `label`; empty: the answer lacks it.
std::string_view version_after(std::string_view label, std::string_view answer) {
  const std::size_t at = answer.find(label);
  if (at == std::string_view::npos) return "";
  answer.remove_prefix(at + label.size());
  return answer.substr(0, answer.find_first_not_of("0123456789."));
}

// Redis

/// Valkey gives a redis_version too. Before 6.2.4, MONITOR shows a command ahead of its keyspace events, so that
/// KeyWatch would attribute them to the next command. Source: redis/redis, call() in src/server.c at 6.2.3 and 6.2.4.
std::string identify_redis(std::string_view answer) {
  if (const std::string_view valkey = version_after("valkey_version:", answer); !valkey.empty())
    return fmt::format("Valkey {}", valkey);
  const std::string version(version_after("redis_version:", answer));
  std::array<int, 3> numbers{};
  std::istringstream parts(version);
  for (int& number : numbers) (parts >> number).ignore();
  if (numbers < std::array{6, 2, 4})
    throw CannotEnact(fmt::format("Redis 6.2.4 or later is needed, not {}. Name another with --server", version));
  return "Redis " + version;
}

bool has_fault(const Scenario& scenario, const NodeSpec& node, bool (*is_it)(const FaultSpec&)) {
  return std::any_of(scenario.faults.begin(), scenario.faults.end(), [&](const FaultSpec& fault) {
    return is_it(fault) && std::count(fault.processes.begin(), fault.processes.end(), node.name) > 0;
  });
}

bool keeps_memory(const FaultSpec& fault) { return fault.data_kept.value_or(false); }
bool loses_page_cache(const FaultSpec& fault) { return fault.kind == FaultKind::power_loss && !fault.data_kept; }

Launch launch_redis(const ServerStart& start) {
  using Mode = PersistenceOptions::Mode;
  const PersistenceOptions& disk = redis::settings_of(start.node).persistence;
  const MemoryOptions& memory = redis::settings_of(start.node).memory;
  std::string save;
  if (disk.mode == Mode::rdb)
    for (const SavePoint& point : disk.save) save += fmt::format("{} {} ", point.after / 1s, point.changes);
  const bool has_log = disk.mode == Mode::aof || has_fault(start.scenario, start.node, keeps_memory);
  // No fault reaches the page cache, so nothing needs an fsync.
  return {.script =
              R"(mkdir -p "$2" && exec "$1" --dir "$2" --bind 127.0.0.1 --port "$3" --save ${4:-""} --appendonly "$5" \
                       --appendfsync no --maxmemory "$6" --maxmemory-policy "$7" --notify-keyspace-events KA)",
          .arguments = {start.program, start.data, start.ports[0], save, has_log ? "yes" : "no",
                        std::to_string(memory.bytes), std::string(name_of(memory.policy))}};
}

void check_redis(const Scenario& scenario, Sentences& problems) {
  const auto& group = scenario.whole.as<redis::GroupSettings>();
  if (group.sentinels) problems.emplace_back("/sentinels: Redis Sentinel is not started, only independent servers");
  if (group.cluster) problems.emplace_back("/cluster: a Redis Cluster is not started, only independent servers");
  if (!scenario.access.as<redis::PlaceSettings>().nodes.empty())
    problems.emplace_back("/algorithm/place: give each client its `nodes` instead");
  for (const NodeSpec& node : scenario.nodes) {
    const redis::NodeSettings& settings = redis::settings_of(node);
    const PersistenceOptions& disk = settings.persistence;
    const auto refuse = [&](std::string_view why) { problems.push_back(fmt::format("/nodes: {} {}", node.name, why)); };
    if (!settings.replica_of.empty() || settings.min_replicas_to_write > 0)
      refuse("takes part in replication, but only independent servers are started");
    if (disk.mode == PersistenceOptions::Mode::aof && disk.fsync != PersistenceOptions::Fsync::always &&
        has_fault(scenario, node, loses_page_cache))
      refuse("loses the writes without an fsync in a power loss, which needs a real power loss");
    if (disk.mode == PersistenceOptions::Mode::rdb && has_fault(scenario, node, keeps_memory))
      refuse("has snapshots and also keeps its data in a restart, which a real server cannot combine");
    if (disk.load_time != Distribution::constant(0s)) refuse("has a load_time, which a real server cannot be given");
  }
}

// etcd

Launch launch_etcd(const ServerStart& start) {
  const auto& settings = start.node.own.as<etcd::MemberSettings>();
  return {.script = R"(exec "$1" --data-dir "$2" --listen-client-urls "$3" --advertise-client-urls "$3" \
                       --listen-peer-urls "$4" --initial-advertise-peer-urls "$4" --initial-cluster "default=$4" \
                       --election-timeout "$5" --heartbeat-interval "$6" --unsafe-no-fsync)",
          .arguments = {start.program, start.data, "http://127.0.0.1:" + start.ports[0],
                        "http://127.0.0.1:" + start.ports[1], std::to_string(settings.election_timeout / 1ms),
                        std::to_string(settings.heartbeat_interval / 1ms)}};
}

// ZooKeeper. Its start scripts write logs and read settings outside the temporary folder, so Java is started directly.

std::string find_zookeeper(const std::string& chosen, const Scenario& /*scenario*/) {
  find_program("", "java", "default-jre-headless");
  std::error_code error;
  if (chosen.ends_with(".jar") && fs::exists(chosen, error)) return fs::absolute(chosen);
  const fs::path given = chosen.empty() ? look_up("zkServer.sh") : chosen;
  const fs::path home = is_program(given) ? fs::canonical(given).parent_path().parent_path() : given;
  if (!home.empty() && fs::is_directory(home / "lib", error)) return fs::absolute(home / "lib" / "*");
  const fs::path debian = "/usr/share/java/zookeeper.jar";
  if ((chosen.empty() || home == "/usr/share/zookeeper") && fs::exists(debian, error)) return debian;
  throw CannotEnact(chosen.empty() ? "zkServer.sh is not on the PATH. On Debian or Ubuntu: apt-get install zookeeper"
                                   : fmt::format("--server: {} is neither ZooKeeper's folder nor its jar", chosen));
}

Launch launch_zookeeper(const ServerStart& start) {
  return {.script = R"(printf '%s\n' "dataDir=$PWD/$2" clientPortAddress=127.0.0.1 "clientPort=$3" "tickTime=$4" \
                         maxClientCnxns=0 forceSync=no preAllocSize=64 admin.enableServer=false >zoo.cfg &&
                       exec java -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -Xmx256m -cp "$1" \
                         -Dzookeeper.jmx.log4j.disable=true org.apache.zookeeper.server.ZooKeeperServerMain zoo.cfg)",
          .arguments = {start.program, start.data, start.ports[0], std::to_string(expiry_tick(start.scenario) / 1ms)}};
}

// PostgreSQL, behind PgBouncer if it is pooled. Both refuse to run as root.

std::string find_pgbouncer() { return find_program("", "pgbouncer", "pgbouncer", {"/usr/sbin"}); }

std::string find_postgresql(const std::string& chosen, const Scenario& scenario) {
  if (scenario.nodes.front().own.as<sql::DatabaseSettings>().is_pooled) find_pgbouncer();
  std::vector<fs::path> versions;
  for (int major = 30; major >= 12; --major) versions.emplace_back(fmt::format("/usr/lib/postgresql/{}/bin", major));
  return fs::canonical(find_program(chosen, "postgres", "postgresql", versions));
}

Launch launch_postgresql(const ServerStart& start) {
  const auto& settings = start.node.own.as<sql::DatabaseSettings>();
  const auto ms = [](Duration length) { return length >= 24h ? 0 : length / 1ms; };
  const std::string options =
      fmt::format("-c lock_timeout={} -c idle_in_transaction_session_timeout={} -c deadlock_timeout={}{}",
                  ms(settings.lock_timeout.value_or(0s)), ms(settings.idle_in_transaction_timeout),
                  std::max<std::int64_t>(ms(settings.deadlock_timeout), 1),
                  settings.idle_timeout ? fmt::format(" -c idle_session_timeout={}", ms(*settings.idle_timeout)) : "");
  return {.script = R"(set -e
            umask 077
            echo "$PGPASSWORD" >password
            [ -d template ] ||
              "${1%/*}/initdb" --no-sync --no-locale -E UTF8 -A password --pwfile=password -U lockstep template
            [ -d "$2" ] || { rm -rf copy; cp -a template copy; mv copy "$2"; }
            if [ -n "$5" ]; then
              echo "\"lockstep\" \"$PGPASSWORD\"" >users
              printf '%s\n' '[databases]' "postgres = host=127.0.0.1 port=$3" '[pgbouncer]' listen_addr=127.0.0.1 \
                "listen_port=$6" unix_socket_dir= auth_type=plain auth_file=users pool_mode=transaction \
                server_login_retry=1 ignore_startup_parameters=extra_float_digits >pgbouncer.ini
              "$5" pgbouncer.ini &
            fi
            exec "$1" -D "$2" -h 127.0.0.1 -p "$3" -k '' -F -c shared_buffers=8MB -c dynamic_shared_memory_type=mmap $4)",
          .arguments = {start.program, start.data, start.ports[settings.is_pooled ? 1 : 0], options,
                        settings.is_pooled ? find_pgbouncer() : "", start.ports[0]},
          .environment = {"PGPASSWORD=" + database_password()},  // other users can read the arguments
          .is_unprivileged = true};
}

/// A StartupMessage and a PasswordMessage.
std::string probe_postgresql() {
  const auto with_length = [](std::string_view body) {
    return std::string(3, '\0') + static_cast<char>(4 + body.size()) + std::string(body);
  };
  return with_length("\0\3\0\0user\0lockstep\0database\0postgres\0\0"sv) + 'p' +
         with_length(database_password() + '\0');
}

void check_postgresql(const Scenario& scenario, Sentences& problems) {
  check_single(scenario, problems);
  const auto& settings = scenario.nodes.front().own.as<sql::DatabaseSettings>();
  if (settings.product != sql::Product::postgresql) problems.emplace_back("/nodes/product: only PostgreSQL is started");
  if (settings.isolation) problems.emplace_back("/nodes/isolation: leave it to the worker's transactions");
  if (settings.keep_alive < scenario.duration)
    problems.emplace_back(
        "/nodes/keep_alive: the proxy answers TCP keepalives, so a server never gives a connection up");
}

constexpr std::array<Recipe, 4> recipes = {{
    {"redis", "Redis",
     [](const std::string& chosen, const Scenario&) { return find_program(chosen, "redis-server", "redis-server"); },
     launch_redis, [] { return "INFO\r\n"s; }, "\nloading:0", identify_redis, SIGTERM, check_redis},
    {"etcd", "etcd",
     [](const std::string& chosen, const Scenario&) { return find_program(chosen, "etcd", "etcd-server"); },
     launch_etcd, [] { return "GET /version HTTP/1.1\r\nHost: 127.0.0.1\r\n\r\nGET /health HTTP/1.0\r\n\r\n"s; },
     R"("health":"true")",
     [](std::string_view answer) { return fmt::format("etcd {}", version_after(R"("etcdserver":")", answer)); },
     SIGTERM, check_single},
    {"zookeeper", "ZooKeeper", find_zookeeper, launch_zookeeper, [] { return "srvr"s; },
     "Mode: ", [](std::string_view answer) { return fmt::format("ZooKeeper {}", version_after("version: ", answer)); },
     SIGTERM, check_single},
    {"sql", "PostgreSQL", find_postgresql, launch_postgresql, probe_postgresql, "Z\0\0\0\5I"sv,
     [](std::string_view answer) { return fmt::format("PostgreSQL {}", version_after("server_version\0"sv, answer)); },
     SIGINT, check_postgresql},
}};

bool is_redis(const Deployment& deployment) { return deployment.service.empty() || deployment.service == "redis"; }

}  // namespace

const Recipe* recipe_of(const Scenario& scenario) {
  for (const Recipe& recipe : recipes)
    if (recipe.service == (is_redis(scenario) ? "redis" : scenario.service)) return &recipe;
  return nullptr;
}

bool runs_on_redis(const Scenario& scenario) { return is_redis(scenario); }

bool has_disk(const Deployment& deployment, const NodeSpec& node) {
  return !is_redis(deployment) || redis::settings_of(node).persistence.mode != PersistenceOptions::Mode::none;
}

Duration expiry_tick(const Scenario& scenario) {
  return scenario.service == "zookeeper" ? scenario.nodes.front().own.as<zookeeper::ServerSettings>().tick
                                         : Duration(0);
}

}  // namespace lockstep::confirm
