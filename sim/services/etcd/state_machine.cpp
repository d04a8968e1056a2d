#include "sim/services/etcd/state_machine.hpp"

#include <algorithm>

#include "sim/services/etcd/request_checks.hpp"

namespace lockstep::etcd {
namespace {

int order_of(std::int64_t a, std::int64_t b) { return a < b ? -1 : a > b ? 1 : 0; }

bool before(const KeyValue& a, const KeyValue& b, SortTarget target) {
  switch (target) {
    case SortTarget::key:
      return a.key < b.key;
    case SortTarget::version:
      return a.version < b.version;
    case SortTarget::create:
      return a.create_revision < b.create_revision;
    case SortTarget::mod:
      return a.mod_revision < b.mod_revision;
    case SortTarget::value:
      return a.value < b.value;
  }
  return false;
}

// Equal ones stay in the order of their keys, whichever the order.
void sort(std::vector<const KeyValue*>& kvs, SortOrder order, SortTarget target) {
  if (kvs.size() < 2 || (order == SortOrder::none && target == SortTarget::key)) return;
  const bool descending = order == SortOrder::descending;
  std::stable_sort(kvs.begin(), kvs.end(), [=](const KeyValue* a, const KeyValue* b) {
    return descending ? before(*b, *a, target) : before(*a, *b, target);
  });
}

bool is_within(Revision revision, Revision least, Revision most) {
  return (least == 0 || revision >= least) && (most == 0 || revision <= most);
}

bool holds_for(const Compare& compare, const KeyValue& kv) {
  int order = 0;
  switch (compare.target) {
    case CompareTarget::version:
      order = order_of(kv.version, compare.number);
      break;
    case CompareTarget::create:
      order = order_of(kv.create_revision, compare.number);
      break;
    case CompareTarget::mod:
      order = order_of(kv.mod_revision, compare.number);
      break;
    case CompareTarget::lease:
      order = order_of(kv.lease, compare.number);
      break;
    case CompareTarget::value:
      order = kv.value.compare(compare.value);
      break;
  }
  switch (compare.result) {
    case Comparison::equal:
      return order == 0;
    case Comparison::greater:
      return order > 0;
    case Comparison::less:
      return order < 0;
    case Comparison::not_equal:
      return order != 0;
  }
  return false;
}

}  // namespace

Result<RangeReply> StateMachine::range(const Range& request) const {
  if (const Error error = check(request); error != Error::none) return {error};
  if (request.revision > revision()) return {Error::future_revision};
  if (request.revision > 0 && request.revision < keys_.compacted_revision()) return {Error::compacted};
  return {.reply = execute(request)};
}

RangeReply StateMachine::execute(const Range& request) const {
  RangeReply reply{.revision = keys_.readable_revision()};
  const Revision at = request.revision > 0 ? request.revision : reply.revision;
  std::vector<const KeyValue*> found;
  if (const auto indexed = keys_.by_creation().answer(request)) {
    if (indexed->key != nullptr) found.push_back(keys_.find(*indexed->key, at));
    reply.count = indexed->count;
    reply.more = indexed->more;
  } else {
    found = keys_.find(request.keys, at);
    reply.count = static_cast<std::int64_t>(found.size());
  }
  if (request.count_only) return reply;

  // Without an order etcd stops reading behind the limit, and sorts no more than it has read.
  const auto limit = static_cast<std::size_t>(std::max<std::int64_t>(request.limit, 0));
  const bool bounded = request.mod_revision_min != 0 || request.mod_revision_max != 0 ||
                       request.create_revision_min != 0 || request.create_revision_max != 0;
  if (limit > 0 && found.size() > limit && request.order == SortOrder::none && !bounded) found.resize(limit + 1);

  const auto is_outside = [&request](const KeyValue* kv) {
    return !is_within(kv->mod_revision, request.mod_revision_min, request.mod_revision_max) ||
           !is_within(kv->create_revision, request.create_revision_min, request.create_revision_max);
  };
  found.erase(std::remove_if(found.begin(), found.end(), is_outside), found.end());
  sort(found, request.order, request.target);
  if (limit > 0 && found.size() > limit) {
    found.resize(limit);
    reply.more = true;
  }
  for (const KeyValue* kv : found) reply.kvs.push_back(*kv);
  if (request.keys_only)
    for (KeyValue& kv : reply.kvs) kv.value.clear();
  return reply;
}

Result<PutReply> StateMachine::put(const Put& request) {
  if (const Error error = check(request); error != Error::none) return {error};
  if (request.lease != no_lease && !leases_.has(request.lease)) return {Error::lease_not_found};
  if ((request.ignore_value || request.ignore_lease) && !keys_.find(request.key, revision()))
    return {Error::key_not_found};
  const PutReply reply = execute(request);
  commit();
  return {.reply = reply};
}

PutReply StateMachine::execute(const Put& request) {
  std::optional<KeyValue> previous;
  if (const KeyValue* kv = keys_.find(request.key, keys_.readable_revision())) previous = *kv;
  const LeaseId old_lease = previous ? previous->lease : no_lease;
  const LeaseId lease = request.ignore_lease ? old_lease : request.lease;
  if (old_lease != no_lease) leases_.detach(old_lease, request.key);
  if (lease != no_lease) leases_.attach(lease, request.key);
  keys_.put(request.key, request.ignore_value ? previous->value : request.value, lease);
  return {.revision = keys_.readable_revision(), .prev_kv = request.prev_kv ? std::move(previous) : std::nullopt};
}

Result<DeleteReply> StateMachine::remove(const Delete& request) {
  if (const Error error = check(request); error != Error::none) return {error};
  const DeleteReply reply = execute(request);
  commit();
  return {.reply = reply};
}

DeleteReply StateMachine::execute(const Delete& request) {
  DeleteReply reply;
  for (const KeyValue* kv : keys_.find(request.keys, keys_.readable_revision())) reply.prev_kvs.push_back(*kv);
  for (const KeyValue& kv : reply.prev_kvs) {
    if (kv.lease != no_lease) leases_.detach(kv.lease, kv.key);
    keys_.remove(kv.key);
  }
  reply.deleted = static_cast<std::int64_t>(reply.prev_kvs.size());
  reply.revision = keys_.readable_revision();
  if (!request.prev_kv) reply.prev_kvs.clear();
  return reply;
}

bool StateMachine::holds(const Compare& compare) const {
  const std::vector<const KeyValue*> found = keys_.find(compare.keys, revision());
  if (found.empty()) return compare.target != CompareTarget::value && holds_for(compare, {});
  return std::all_of(found.begin(), found.end(), [&](const KeyValue* kv) { return holds_for(compare, *kv); });
}

// Transactions inside a transaction compare with the state before the whole of it.
void StateMachine::choose(const Txn& request, Path& path) const {
  const bool succeeded = std::all_of(request.compare.begin(), request.compare.end(),
                                     [this](const Compare& compare) { return holds(compare); });
  path.push_back(succeeded);
  for (const RequestOp& operation : succeeded ? request.success : request.failure)
    if (const Txn* inner = std::get_if<Txn>(&operation.request)) choose(*inner, path);
}

template <class Check>
Error StateMachine::check_chosen(const Txn& request, Path::const_iterator& path, const Check& check_one) const {
  for (const RequestOp& operation : *path++ ? request.success : request.failure) {
    const Txn* inner = std::get_if<Txn>(&operation.request);
    const Error error = inner ? check_chosen(*inner, path, check_one) : check_one(operation);
    if (error != Error::none) return error;
  }
  return Error::none;
}

Result<TxnReply> StateMachine::txn(const Txn& request) {
  if (const Error error = check(request); error != Error::none) return {error};
  Path path;
  choose(request, path);

  // Nothing is executed unless all of it can be: first the puts are looked at, then the reads.
  const auto check_put = [this](const RequestOp& operation) {
    const Put* put = std::get_if<Put>(&operation.request);
    if (!put) return Error::none;
    if ((put->ignore_value || put->ignore_lease) && !keys_.find(put->key, revision())) return Error::key_not_found;
    return put->lease == no_lease || leases_.has(put->lease) ? Error::none : Error::lease_not_found;
  };
  const auto check_range = [this](const RequestOp& operation) {
    const Range* range = std::get_if<Range>(&operation.request);
    if (!range || range->revision == 0) return Error::none;
    if (range->revision > revision()) return Error::future_revision;
    return range->revision < keys_.compacted_revision() ? Error::compacted : Error::none;
  };
  Path::const_iterator way = path.begin();
  if (const Error error = check_chosen(request, way, check_put); error != Error::none) return {error};
  way = path.begin();
  if (const Error error = check_chosen(request, way, check_range); error != Error::none) return {error};

  way = path.begin();
  TxnReply reply = execute(request, way);
  commit();
  reply.revision = revision();
  return {.reply = std::move(reply)};
}

TxnReply StateMachine::execute(const Txn& request, Path::const_iterator& path) {
  TxnReply reply{.succeeded = *path++};
  const std::vector<RequestOp>& operations = reply.succeeded ? request.success : request.failure;
  reply.responses.reserve(operations.size());
  for (const RequestOp& operation : operations)
    std::visit(
        [&](const auto& one) {
          ResponseOp& response = reply.responses.emplace_back();
          if constexpr (std::is_same_v<std::decay_t<decltype(one)>, Txn>)
            response.reply = execute(one, path);
          else
            response.reply = execute(one);
        },
        operation.request);
  return reply;
}

Result<Revision> StateMachine::compact(Revision at) {
  if (at <= keys_.compacted_revision()) return {Error::compacted};
  if (at > revision()) return {Error::future_revision};
  keys_.compact(at);
  told_ = keys_.changes().size();
  return {.reply = revision()};
}

Result<Revision> StateMachine::revoke(LeaseId id) {
  if (!leases_.has(id)) return {Error::lease_not_found};
  for (const std::string& key : leases_.remove(id)) keys_.remove(key);
  commit();
  return {.reply = revision()};
}

void StateMachine::commit() {
  keys_.commit();
  watches_.tell(told_);
  told_ = keys_.changes().size();
}

}  // namespace lockstep::etcd
