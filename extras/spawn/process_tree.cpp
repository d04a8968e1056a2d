#include "extras/spawn/process_tree.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <grp.h>
#include <poll.h>
#include <sys/prctl.h>
#include <sys/shm.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <csignal>
#include <cstdlib>
#include <cstring>
#include <ctime>
#include <fstream>
#include <iterator>
#include <map>
#include <set>
#include <sstream>

#include "sim/kernel/lock_error.hpp"

namespace lockstep {
namespace {

namespace fs = std::filesystem;

constexpr uid_t nobody = 65534;

/// Other services run as nobody too. With a group that none of them has, they can neither enter a TemporaryFolder, nor
/// reach into its processes through /proc or ptrace. The first call must come before a fork.
gid_t private_group() {
  static const gid_t unassigned = [] {
    gid_t id = nobody - 1;
    while (getgrgid(id) != nullptr) --id;
    return id;
  }();
  return unassigned;
}

[[noreturn]] void fail_call(std::string_view what) {
  throw RunError(fmt::format("cannot {}: {}", what, std::strerror(errno)));
}

struct Relative {
  pid_t id = 0, parent = 0;
};

/// Parents before their children.
std::vector<Relative> descendants_of(pid_t root) {
  std::multimap<pid_t, pid_t> children;
  std::error_code error;
  for (fs::directory_iterator entry("/proc", error), end; !error && entry != end; entry.increment(error)) {
    const auto id = static_cast<pid_t>(std::strtol(entry->path().filename().c_str(), nullptr, 10));
    std::string line;
    if (id <= 0 || !std::getline(std::ifstream(entry->path() / "stat"), line)) continue;
    const std::size_t name_end = line.rfind(')');  // ") S PARENT ..."
    if (name_end != std::string::npos && name_end + 4 < line.size())
      children.emplace(static_cast<pid_t>(std::strtol(&line[name_end + 4], nullptr, 10)), id);
  }
  std::vector<Relative> found = {{root, 0}};
  for (std::size_t i = 0; i < found.size(); ++i)
    for (auto [child, end] = children.equal_range(found[i].id); child != end; ++child)
      found.push_back({child->second, child->first});
  found.erase(found.begin());
  return found;
}

void close_all_but(const std::set<int>& kept) {
  std::vector<int> open;
  for (const fs::directory_entry& entry : fs::directory_iterator("/proc/self/fd"))
    open.push_back(static_cast<int>(std::strtol(entry.path().filename().c_str(), nullptr, 10)));
  for (const int descriptor : open)
    if (!kept.contains(descriptor)) close(descriptor);
}

/// After a fork: no signal for Lockstep's terminal, group, name or command line reaches this process.
void detach_as(const char* name) {
  setsid();
  for (const int number : {SIGINT, SIGTERM, SIGHUP}) std::signal(number, SIG_IGN);
  prctl(PR_SET_NAME, name);
  std::ifstream file("/proc/self/cmdline");
  const auto length = static_cast<std::size_t>(std::distance(std::istreambuf_iterator<char>(file), {}));
  std::fill_n(program_invocation_name, length, '\0');
  if (length > std::strlen(name)) std::copy_n(name, std::strlen(name), program_invocation_name);
}

/// Waits so many milliseconds, or without a limit if negative.
bool has_closed(int pipe, int timeout) {
  pollfd watched{pipe, POLLIN, 0};
  return poll(&watched, 1, timeout) > 0;
}

std::vector<char*> pointers_to(std::vector<std::string>& words) {
  std::vector<char*> pointers;
  for (std::string& word : words) pointers.push_back(word.data());
  pointers.push_back(nullptr);
  return pointers;
}

[[noreturn]] void become(Launch launch, const std::array<int, 3>& streams) {
  for (const int number : {SIGINT, SIGTERM, SIGHUP, SIGPIPE}) std::signal(number, SIG_DFL);
  setpgid(0, 0);
  for (std::size_t i = 0; i < streams.size(); ++i) dup2(streams[i], static_cast<int>(i));
  close_all_but({0, 1, 2});
  if (!launch.folder.empty() && chdir(launch.folder.c_str()) != 0) _exit(126);
  if (launch.is_unprivileged && geteuid() == 0 &&
      (setgroups(1, &nobody) != 0 || setgid(private_group()) != 0 || setuid(nobody) != 0))
    _exit(126);
  prctl(PR_SET_PDEATHSIG, SIGKILL);
  launch.arguments.insert(launch.arguments.begin(), {"/bin/sh", "-c", launch.script, "sh"});
  execve("/bin/sh", pointers_to(launch.arguments).data(), pointers_to(launch.environment).data());
  _exit(127);
}

/// A PostgreSQL that is killed leaves one behind.
void remove_shared_memory(const std::set<pid_t>& creators, std::time_t since) {
  std::ifstream table("/proc/sysvipc/shm");
  for (std::string line; std::getline(table, line);) {
    std::int64_t key = 0;
    int id = 0;
    shmid_ds segment{};
    if (std::istringstream(line) >> key >> id && shmctl(id, IPC_STAT, &segment) == 0 &&
        creators.contains(segment.shm_cpid) && segment.shm_ctime >= since)
      shmctl(id, IPC_RMID, nullptr);
  }
}

[[noreturn]] void guard(const Launch& launch, const std::array<int, 3>& streams, int lifeline, int folder) {
  detach_as("confirm-guard");
  prctl(PR_SET_CHILD_SUBREAPER, 1);
  const std::time_t began = std::time(nullptr);
  const pid_t first = fork();
  if (first == 0) become(launch, streams);
  close_all_but({lifeline, folder});
  int result = 127;
  std::set<pid_t> ended;
  /// False when no child is left.
  const auto reap = [&] {
    int status = 0;
    pid_t id = 0;
    while ((id = waitpid(-1, &status, WNOHANG)) > 0) {
      ended.insert(id);
      if (id == first) result = WIFEXITED(status) ? WEXITSTATUS(status) : 128 + WTERMSIG(status);
    }
    return id == 0;
  };
  while (reap() && !ended.contains(first) && !has_closed(lifeline, 20)) continue;
  for (; reap(); poll(nullptr, 0, 2))
    for (const Relative& one : descendants_of(getpid())) kill(one.id, SIGKILL);
  remove_shared_memory(ended, began);
  _exit(result);
}

/// Forks. The child runs `body` with the reading end of a pipe, whose writing end is `lifeline` here.
template <class Body>
pid_t fork_with_lifeline(int& lifeline, Body body) {
  std::array<int, 2> ends{};
  if (pipe2(ends.data(), O_CLOEXEC) != 0) fail_call("create a pipe");
  const pid_t id = fork();
  if (id == 0) {
    try {
      body(ends[0]);
    } catch (...) {  // this copy of Lockstep must not unwind its stack
      _exit(126);
    }
    _exit(0);
  }
  close(ends[0]);
  if (id < 0) {
    close(ends[1]);
    fail_call("start a process");
  }
  lifeline = ends[1];
  return id;
}

void wait_for(pid_t id) {
  while (waitpid(id, nullptr, 0) < 0 && errno == EINTR) continue;
}

}  // namespace

TemporaryFolder::TemporaryFolder() {
  const char* const chosen = std::getenv("TMPDIR");
  const fs::path parent = fs::absolute(chosen != nullptr && *chosen != '\0' ? chosen : "/tmp");
  std::string name = parent / "lockstep-XXXXXX";
  if (mkdtemp(name.data()) == nullptr) fail_call("create a folder in " + parent.string());
  path_ = name;
  if (geteuid() == 0 && chown(name.c_str(), 0, private_group()) == 0)
    fs::permissions(path_, fs::perms::group_exec, fs::perm_options::add);
  remover_ = fork_with_lifeline(lifeline_, [this](int pipe) {
    detach_as("confirm-cleanup");
    close_all_but({pipe});
    while (!has_closed(pipe, -1)) continue;
    fs::remove_all(path_);
  });
}

TemporaryFolder::~TemporaryFolder() {
  close(lifeline_);
  wait_for(remover_);
}

fs::path TemporaryFolder::make(const std::string& name, bool for_unprivileged) const {
  fs::path made = path_ / name;
  std::error_code error;
  fs::create_directory(made, error);
  if (error) throw RunError(fmt::format("cannot create {}: {}", made.string(), error.message()));
  if (for_unprivileged && geteuid() == 0 && chown(made.c_str(), nobody, nobody) != 0)
    fail_call("hand a folder to nobody");
  return made;
}

ProcessTree::ProcessTree(const Launch& launch, int input, int output, int errors, const TemporaryFolder& folder) {
  guard_ = fork_with_lifeline(lifeline_, [&](int pipe) {
    guard(launch, {input, output, errors}, pipe, folder.lifeline());
  });
}

ProcessTree::~ProcessTree() {
  close(lifeline_);
  if (!status_) wait_for(guard_);
}

void ProcessTree::signal(int number) const {
  if (status_) return;
  for (const Relative& one : descendants_of(guard_)) kill(one.id, number);
}

void ProcessTree::signal_first(int number) const {
  if (status_) return;
  for (const Relative& one : descendants_of(guard_))
    if (one.parent == guard_) kill(one.id, number);
}

std::vector<pid_t> ProcessTree::leaves() const {
  const std::vector<Relative> all = descendants_of(guard_);
  std::vector<pid_t> found;
  for (const Relative& one : all)
    if (std::none_of(all.begin(), all.end(), [&one](const Relative& other) { return other.parent == one.id; }))
      found.push_back(one.id);
  return found;
}

std::optional<int> ProcessTree::status() {
  int raw = 0;
  if (!status_ && waitpid(guard_, &raw, WNOHANG) == guard_)
    status_ = WIFEXITED(raw) ? WEXITSTATUS(raw) : 128 + WTERMSIG(raw);
  return status_;
}

}  // namespace lockstep
