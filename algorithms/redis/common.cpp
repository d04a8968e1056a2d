#include "algorithms/redis/common.hpp"

#include "algorithms/redis/fencing.hpp"
#include "algorithms/redis/wait_guarded.hpp"

namespace lockstep::redis {

Made wrapped(Made lock, const LockOptions& options, const LockPlace& place, const std::vector<NodeId>& nodes) {
  if (options.wait || options.wait_aof) lock = std::make_unique<WaitGuarded>(std::move(lock), options, nodes);
  if (options.fencing) lock = std::make_unique<Fenced>(std::move(lock), options, place);
  return lock;
}

Made on_one_node(Made lock, const LockOptions& options, const LockPlace& place) {
  return wrapped(std::move(lock), options, place, {place.nodes.front()});
}

std::vector<std::string_view> with_common(std::vector<std::string_view> keys) {
  keys.insert(keys.begin(), {"node_timeout", "retry_count", "retry_delay", "fencing"});
  keys.insert(keys.end(), {"wait", "place"});
  return keys;
}

}  // namespace lockstep::redis
