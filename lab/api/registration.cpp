// Users' locks and checks: validated, and guarded so that their mistakes become errors.
#include <fmt/format.h>
#include <fmt/ranges.h>

#include <algorithm>

#include "algorithms/redis/common.hpp"
#include "algorithms/registry.hpp"
#include "lab/api/source.hpp"
#include "lab/scenario/format/vocabulary.hpp"
#include "sim/check/client_crash.hpp"
#include "sim/check/user_checks.hpp"
#include "sim/services/list/services.hpp"

namespace lockstep {
namespace {

/// Names become parts of file names and JSON pointers.
void require_name(std::string_view kind, const std::string& name, char separator, std::size_t length_max) {
  const auto is_letter = [](char c) { return c >= 'a' && c <= 'z'; };
  const auto is_allowed = [&](char c) { return is_letter(c) || (c >= '0' && c <= '9') || c == separator; };
  if (!name.empty() && name.size() <= length_max && is_letter(name.front()) &&
      std::all_of(name.begin(), name.end(), is_allowed))
    return;
  throw InputError(fmt::format(
      "the name of a {}: expected up to {} lower-case letters, digits and \"{}\", beginning with a letter; found {}",
      kind, length_max, separator, quote(name)));
}

/// The runner and the checks index their tables with a lease's resource.
class LeaseGuard : public LockWrapper {
 public:
  using LockWrapper::LockWrapper;

  Task<AcquireResult> acquire(Client& client, Resource resource) override {
    return checked(lock_->acquire(client, resource), resource);
  }
  Task<AcquireResult> extend(Client& client, Lease lease) override {
    return checked(lock_->extend(client, lease), lease.resource);
  }

 private:
  static Task<AcquireResult> checked(Task<AcquireResult> attempt, Resource resource) {
    const AcquireResult result = co_await std::move(attempt);
    if (result.granted() && result.lease.resource != resource)
      throw std::invalid_argument("the resource of its lease is not the one that was asked for");
    co_return result;
  }
};

/// Reports index the trace with a violation's members.
void complete_violation(Violation& violation, const Trace& trace, const std::string& description) {
  const std::span<const Fact> facts = trace.facts();
  if (violation.at < TrueTime() || violation.at > trace.end() || violation.lasted < 0s)
    throw std::out_of_range("a violation's time is outside the run");
  if (violation.fact >= facts.size()) throw std::out_of_range("a violation's event is outside the trace");
  for (const ProcessId client : violation.clients)
    if (!client || client.value > trace.processes().size()) throw std::out_of_range("a violation names no process");
  if (violation.resource) static_cast<void>(trace.name_of(violation.resource));  // throws if there is none
  violation.lasted = std::min(violation.lasted, trace.end() - violation.at);
  violation.which = ViolationCase::usual;
  if (violation.text.empty()) violation.text = description;
  if (violation.fact != 0) return;
  const auto after =
      std::partition_point(facts.begin(), facts.end(), [&](const Fact& fact) { return fact.at <= violation.at; });
  violation.fact = after == facts.begin() ? 0 : static_cast<std::size_t>(after - facts.begin()) - 1;
}

}  // namespace

void register_lock(const std::string& name, LockFactory factory, const LockTraits& traits) {
  require_name("lock", name, '-', 64);
  if (!factory) throw InputError(fmt::format("the lock {} has no factory", name));
  if (const std::vector<std::string> services = service_names();
      std::find(services.begin(), services.end(), traits.service) == services.end())
    throw InputError(
        fmt::format("service: expected one of {}; found {}", fmt::join(services, ", "), quote(traits.service)));

  const bool is_on_redis = traits.service == "redis";
  Algorithm row{
      .name = name, .summary = traits.summary, .source = "registered by the program", .service = traits.service};
  row.options = {"node_timeout", "retry_count", "retry_delay", "ttl"};
  if (is_on_redis) row.options = redis::with_common({"ttl"});
  if (traits.has_extend) row.options.emplace_back("extension");
  row.defaults.retry_delay = Distribution::constant(100ms);
  row.majority = traits.majority;
  row.terms = traits.terms;
  row.terms_are_declared = true;
  row.is_reentrant = traits.terms.reentrant.value_or(false);
  row.has_tokens = traits.has_tokens;
  if (traits.blocks) row.blocks = always_blocks;
  row.factory = [factory = std::move(factory), name, is_on_redis, majority = traits.majority](
                    const LockOptions& options, const LockPlace& place) {
    std::unique_ptr<Lock> lock = factory(options, place);
    if (!lock) fail_lock(fmt::format("the factory of the lock {} returned nullptr", name));
    lock = std::make_unique<LeaseGuard>(std::move(lock));
    if (!is_on_redis) return lock;
    return majority ? redis::wrapped(std::move(lock), options, place, place.nodes)
                    : redis::on_one_node(std::move(lock), options, place);
  };
  if (register_algorithm(std::move(row)) != nullptr) return;
  throw InputError(find_algorithm(name) != nullptr
                       ? fmt::format("{} is the name of a built-in lock", quote(name))
                       : fmt::format("at most {} locks can be registered", registered_algorithms_max));
}

void register_check(const std::string& name, const std::string& description, CheckFunction check) {
  require_name("check", name, '_', 24);
  if (!check) throw InputError(fmt::format("the check {} has no function", name));
  const std::optional<Check> known = check_named(name);
  if ((known && !is_user_check(*known) && name_of(*known) == name) || name == "any" || name == "data" || name == "p")
    throw InputError(fmt::format("{} is the name of a built-in check", quote(name)));

  auto guarded = [check = std::move(check), name, description](const Trace& trace, const History& history) {
    try {
      std::vector<Violation> violations = check(trace, history);
      for (Violation& violation : violations) complete_violation(violation, trace, description);
      return violations;
    } catch (const std::exception& error) {
      throw RunError(fmt::format("the check {} failed: {}", name, error.what()));
    } catch (...) {
      throw RunError(fmt::format("the check {} threw something that is not a std::exception", name));
    }
  };
  std::string title = name;
  std::replace(title.begin(), title.end(), '_', ' ');
  if (!add_user_check({name, title, description, std::move(guarded)}))
    throw InputError(fmt::format("at most {} checks can be registered", user_checks_max));
}

void unregister_checks() {
  const bool keeps_client_crash = has_client_crash_check();  // it is not the user's
  remove_user_checks();
  if (keeps_client_crash) add_client_crash_check();
}

}  // namespace lockstep
