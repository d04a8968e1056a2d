// When a lock has no holder, but its key is still on enough servers to keep others out.
#include <algorithm>
#include <map>
#include <set>

#include "lab/report/picture/scene_builder.hpp"

namespace lockstep::picture {

void SceneBuilder::add_orphans() {
  constexpr std::int64_t node_timeout_max = 100'000'000;  // for which an acquire may await a minority of nodes
  struct Edge {
    std::int64_t at;
    int by;
    const exports::KeyLease* key;  // none: of a critical section
  };
  std::map<Resource, std::vector<Edge>> edges;
  std::map<Resource, std::set<ProcessId>> voters;  // nodes that are neither master nor replica
  const auto add = [&edges](Resource lock, std::int64_t begin, std::int64_t end, const exports::KeyLease* key) {
    if (begin < end) edges[lock].insert(edges[lock].end(), {{begin, 1, key}, {end, -1, key}});
  };
  for (const exports::Hold& hold : story_.holds)
    add(hold.resource, hold.belief().begin.ns(), hold.belief().end.ns(), nullptr);
  for (const exports::KeyLease& key : story_.keys) {
    const Lane* lane = scene_.lane(key.node);
    if (lane == nullptr) continue;
    const std::int64_t begin = key.life.begin.ns(), end = last_of(key);
    if (lane->roles.empty()) {
      voters[key.resource].insert(key.node);
      add(key.resource, begin, end, &key);
    }
    for (const Item& role : lane->roles.items())
      if (static_cast<RoleLook>(role.look) == RoleLook::master)
        add(key.resource, std::max(begin, role.begin), std::min(end, role.end), &key);
  }

  for (Strip& strip : scene_.strips) {
    std::vector<Edge>& all = edges[strip.lock];
    std::stable_sort(all.begin(), all.end(), [](const Edge& a, const Edge& b) { return a.at < b.at; });
    const auto needed = static_cast<int>((voters[strip.lock].size() + 1) / 2);  // leaves the others no majority
    std::map<ProcessId, int> copies;                                            // by owner
    int holders = 0;
    Item open;  // ref 0: none
    for (const Edge& edge : all) {
      if (edge.key == nullptr) {
        holders += edge.by;
      } else {
        const ProcessId owner = scene_.key_owners[static_cast<std::size_t>(edge.key - story_.keys.data())];
        copies[owner] += edge.by;
        if (copies[owner] == 0) copies.erase(owner);
      }
      const auto most =
          std::find_if(copies.begin(), copies.end(), [needed](auto& one) { return one.second >= needed; });
      const std::uint32_t owner = holders > 0 || most == copies.end() ? 0 : most->first.value;
      if (owner == open.ref) continue;
      open.end = edge.at;
      // Every key is there a little before its grant, and a little after its release.
      const std::int64_t usual = slow_flights * scene_.typical_flight + (holders > 0 ? node_timeout_max : 0);
      if (open.ref != 0 && open.end - open.begin > usual) strip.orphans.add(open);
      open = {.begin = edge.at, .ref = owner};
    }
  }
}

}  // namespace lockstep::picture
