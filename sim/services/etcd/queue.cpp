#include "sim/services/etcd/queue.hpp"

#include <array>
#include <charconv>

namespace lockstep::etcd {

std::string name_of_lease(LeaseId lease) {
  std::array<char, 17> digits{};
  const auto end = std::to_chars(digits.data(), digits.data() + digits.size(), lease, 16).ptr;
  return {digits.data(), end};
}

Txn enter_queue(const std::string& prefix, LeaseId lease) {
  const std::string key = prefix + name_of_lease(lease);
  const auto then_oldest = [&prefix](RequestOp first) {  // a list in braces would be copied
    std::vector<RequestOp> both;
    both.reserve(2);
    both.push_back(std::move(first));
    both.push_back({oldest_under(prefix)});
    return both;
  };
  return {.compare = {{.keys = {key}, .target = CompareTarget::create}},
          .success = then_oldest({Put{.key = key, .lease = lease}}),
          .failure = then_oldest({Range{.keys = {key}}})};
}

QueuePlace place_in(const TxnReply& reply) {
  const auto created = [&reply](std::size_t response) {
    return std::get<RangeReply>(reply.responses.at(response).reply).kvs.front().create_revision;
  };
  return {.own = reply.succeeded ? reply.revision : created(0), .oldest = created(1)};
}

Range oldest_under(const std::string& prefix) {
  return {.keys = keys_under(prefix), .limit = 1, .order = SortOrder::ascending, .target = SortTarget::create};
}

Range last_before(const std::string& prefix, Revision revision) {
  return {.keys = keys_under(prefix),
          .limit = 1,
          .order = SortOrder::descending,
          .target = SortTarget::create,
          .create_revision_max = revision - 1};
}

}  // namespace lockstep::etcd
