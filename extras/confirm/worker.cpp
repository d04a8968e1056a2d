#include "extras/confirm/worker.hpp"

#include <fcntl.h>
#include <fmt/format.h>
#include <fmt/ranges.h>
#include <unistd.h>

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/asio/read_until.hpp>
#include <csignal>

#include "algorithms/command/child/child_process.hpp"
#include "lab/input/units.hpp"
#include "lab/scenario/format/write_parts.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::confirm {
namespace {

constexpr auto start_time_max = 2min;

std::string option_text(const Json& value) {
  if (!value.is_string()) return value.dump();
  const ParsedDuration duration = parse_duration(value.get_ref<const std::string&>());
  return duration.value ? std::to_string(*duration.value / 1ms) : value.get<std::string>();
}

}  // namespace

std::vector<std::string> worker_environment(const std::string& client, const std::vector<std::string>& addresses,
                                            const std::vector<NamedLock>& locks, const LockOptions& options,
                                            const std::filesystem::path& temporary) {
  std::vector<std::string_view> names;
  for (const NamedLock& lock : locks) names.emplace_back(lock.name);
  std::map<std::string, std::string> variables = {
      {"LOCKSTEP_WORKER", "1"},
      {"LOCKSTEP_CLIENT", client},
      {"LOCKSTEP_NODES", fmt::to_string(fmt::join(addresses, ","))},
      {"LOCKSTEP_LOCKS", fmt::to_string(fmt::join(names, "\n"))},
      {"LOCKSTEP_TTL_MS", options.ttl >= LockOptions::no_ttl ? "forever" : std::to_string(options.ttl / 1ms)},
      {"TMPDIR", temporary}};
  const Json written = writing::algorithm_of(options);
  for (const auto& [name, value] : written.items())
    if (!name.starts_with("lua")) variables["LOCKSTEP_OPTION_" + boost::to_upper_copy(name)] = option_text(value);
  std::vector<std::string> environment;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string text = *entry;
    if (!variables.contains(text.substr(0, text.find('='))) && !text.starts_with("LOCKSTEP_OPTION_"))
      environment.push_back(text);
  }
  for (const auto& [name, value] : variables) environment.push_back(name + '=' + value);
  return environment;
}

Worker::Worker(Pacer& pacer, const Launch& launch, std::string client, const TemporaryFolder& folder,
               std::ostream& notices)
    : pacer_(pacer),
      command_(launch.script),
      client_(std::move(client)),
      notices_(notices),
      input_(pacer.io()),
      output_(pacer.io()),
      errors_(pacer.io()),
      deadline_(RealClock::now() + start_time_max) {
  std::vector<Stream> theirs;
  for (Stream* mine : {&input_, &output_, &errors_}) {
    std::array<int, 2> ends{};
    if (pipe2(ends.data(), O_CLOEXEC) != 0) throw CannotEnact("cannot create a pipe");
    if (mine == &input_) std::swap(ends[0], ends[1]);
    mine->pipe.assign(ends[0]);
    theirs.emplace_back(pacer.io()).pipe.assign(ends[1]);
  }
  processes_ = std::make_unique<ProcessTree>(launch, theirs[0].pipe.native_handle(), theirs[1].pipe.native_handle(),
                                             theirs[2].pipe.native_handle(), folder);
  input_.pipe.non_blocking(true);
  read(output_);
  read(errors_);
}

std::int64_t Worker::call(std::string_view verb, const std::string& rest, Listener on_answer) {
  calls_[++last_call_] = std::move(on_answer);
  const std::string line = fmt::format("{} {}{}{}\n", verb, last_call_, rest.empty() ? "" : " ", rest);
  IoError ignored;  // its exit says more
  input_.pipe.write_some(boost::asio::buffer(line), ignored);
  return last_call_;
}

void Worker::kill() {
  is_gone_ = true;
  processes_->signal(SIGKILL);
}

void Worker::poll() {
  if (is_gone_) return;
  if (!is_ready_ && RealClock::now() > deadline_) fail("did not write `ready` within 2 minutes");
  if (output_.pipe.is_open() || errors_.pipe.is_open()) return;
  const std::optional<int> status = processes_->status();
  if (!status) return;
  is_gone_ = true;
  const std::string exit = fmt::format("exited with status {}", *status);
  if (!on_report) fail(exit + (is_ready_ ? "" : " before it wrote `ready`"));
  on_report({.kind = WorkerLine::Kind::exit, .text = "its worker " + exit});
}

void Worker::fail(const std::string& what) const {
  throw CannotEnact(fmt::format("the lock command `{}` of {} {}{}{}", command_, client_, what,
                                other_output_.empty() ? "" : ". The end of its output:\n", other_output_));
}

void Worker::read(Stream& stream) {
  const auto buffer = boost::asio::dynamic_buffer(stream.unread, ChildProcess::line_bytes_max);
  boost::asio::async_read_until(stream.pipe, buffer, '\n', [this, &stream](IoError error, std::size_t size) {
    pacer_.catch_up();
    const bool has_ended = error && error != boost::asio::error::not_found;
    const std::string text = stream.unread.substr(0, error ? stream.unread.size() : size - 1);
    stream.unread.erase(0, text.size() + 1);
    if (has_ended) stream.pipe.close();
    if (!is_gone_ && !text.empty()) take(text, &stream == &output_);
    if (!has_ended) read(stream);
  });
}

void Worker::take(const std::string& text, bool is_protocol) {
  using Kind = WorkerLine::Kind;
  const WorkerLine line = is_protocol ? parse_worker_line(text) : WorkerLine();
  hides_validity_ = hides_validity_ || line.is_validity_unknown;
  if (line.kind == Kind::error) fail(abbreviated(line.text, 2000));
  if (line.kind == Kind::ready) {
    is_ready_ = true;
  } else if (line.kind == Kind::answer) {
    const auto call = calls_.extract(line.number);
    if (!call) fail(fmt::format("answered call {}, which is not under way", line.number));
    if (first_error_.empty() && pacer_.has_begun()) first_error_ = abbreviated(line.text, 200);
    call.mapped()(line);
  } else if (line.kind != Kind::other) {
    if (on_report) on_report(line);
  } else if (!is_ready_ && text.starts_with("lockstep: ")) {
    notices_ << text << '\n' << std::flush;
    deadline_ = RealClock::now() + start_time_max;
  } else if (!is_ready_ && is_protocol && text.starts_with("{\"protocol\"")) {
    fail("greets with " + abbreviated(text, 200) + ", as for a simulation: its adapter is older than `confirm`");
  } else {
    show_lock_output(text + '\n');
    other_output_ += text + '\n';
    other_output_.erase(0, other_output_.size() - std::min<std::size_t>(other_output_.size(), 1500));
  }
}

}  // namespace lockstep::confirm
