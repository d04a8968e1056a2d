#include "extras/application/postgres/installation.hpp"

#include <fcntl.h>
#include <fmt/format.h>

#include <cstdlib>
#include <sstream>
#include <thread>

#include "extras/spawn/local_socket.hpp"
#include "extras/spawn/shims.hpp"
#include "lab/input/file_reading.hpp"
#include "lab/report/progress.hpp"
#include "sim/kernel/lock_error.hpp"
#include "sim/kernel/time.hpp"

namespace lockstep::application::postgres {
namespace {

namespace fs = std::filesystem;

constexpr int oldest_version = 15;
constexpr std::string_view how_to_install =
    "SQL needs the binaries of PostgreSQL 15 or later: `apt-get install postgresql`, or `conda install -c conda-forge "
    "postgresql`. LOCKSTEP_POSTGRES can name the folder that has initdb.";

fs::path find_binaries() {
  const char *const chosen = std::getenv("LOCKSTEP_POSTGRES"), *const path = std::getenv("PATH");
  const bool is_chosen = chosen != nullptr && *chosen != '\0';
  std::string folders = path != nullptr ? path : "";
  for (int major = 30; major >= oldest_version; --major)
    folders += fmt::format(":/usr/lib/postgresql/{0}/bin:/usr/pgsql-{0}/bin", major);
  std::istringstream list(is_chosen ? chosen : folders);
  std::error_code error;
  for (std::string folder; std::getline(list, folder, ':');)
    if (fs::exists(folder + "/initdb", error) && fs::exists(folder + "/postgres", error))
      return fs::canonical(folder + "/postgres").parent_path();
  throw RunError(
      fmt::format("PostgreSQL was not found{}. {}", is_chosen ? fmt::format(" in {}", chosen) : "", how_to_install));
}

}  // namespace

std::string content_of(const fs::path& file) { return read_bytes(file).bytes; }

void fail_with_log(const std::string& what, const fs::path& folder) {
  const std::string log = content_of(folder / "log");
  throw RunError(fmt::format("{}\n{}", what, log.substr(log.size() - std::min<std::size_t>(log.size(), 1000))));
}

const fs::path& Installation::empty_data() {
  const std::lock_guard guard(mutex_);
  if (!empty_data_.empty()) return empty_data_;
  binaries_ = find_binaries();
  root_ = std::make_unique<TemporaryFolder>();
  const fs::path folder = new_folder();
  const auto initdb = launch(
      folder, R"(TZ=UTC exec "$1/initdb" --no-sync --locale=C.UTF-8 -E UTF8 -A trust -U postgres data >/dev/null)", "");
  await([&initdb] {
    std::this_thread::sleep_for(5ms);
    return initdb->status().has_value();
  });
  if (initdb->status() != 0)
    fail_with_log(
        fmt::format("{}/initdb has failed.{}", binaries_.string(),
                    geteuid() == 0 ? " It runs as the user nobody, who must be able to reach it and TMPDIR." : ""),
        folder);
  std::istringstream(content_of(folder / "data/PG_VERSION")) >> major_version_;
  if (major_version_ < oldest_version)
    throw RunError(fmt::format("{} has PostgreSQL {}. {}", binaries_.string(), major_version_, how_to_install));
  return empty_data_ = folder / "data";
}

fs::path Installation::new_folder() {
  const std::optional<fs::path> shim = find_shim(program_folder_, "lockstep-postgres.so");
  if (!shim) throw RunError("SQL needs lockstep-postgres.so, which was not installed with this program");
  fs::path folder = root_->make(std::to_string(folders_++), true);
  fs::permissions(folder, fs::perms::owner_all);
  fs::copy_file(*shim, folder / "shim.so");
  fs::permissions(folder / "shim.so", fs::perms::owner_read | fs::perms::group_read | fs::perms::others_read);
  return folder;
}

std::unique_ptr<ProcessTree> Installation::launch(const fs::path& folder, const std::string& script,
                                                  const std::string& argument) const {
  const Descriptor nothing(open("/dev/null", O_RDONLY | O_CLOEXEC));
  const Descriptor log(open((folder / "log").c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600));
  return std::make_unique<ProcessTree>(
      Launch{.script = script, .arguments = {binaries_, argument}, .folder = folder, .is_unprivileged = true},
      nothing.get(), log.get(), log.get(), *root_);
}

void Installation::await(const std::function<bool()>& is_done) const {
  for (const Stopwatch stopwatch; !is_done();) {
    if (is_interrupted_()) throw RunError("interrupted");
    if (stopwatch.seconds() > 60)
      throw RunError("PostgreSQL has been busy for 60 s of real time. Simulated time stands still meanwhile.");
  }
}

}  // namespace lockstep::application::postgres
