#include "sim/services/etcd/payloads.hpp"

#include "sim/kernel/phrases.hpp"
#include "sim/trace/abbreviated.hpp"

namespace lockstep::etcd {
namespace {

std::string keys_text(const KeyRange& keys) { return abbreviated(keys.key, 40) + (keys.is_one_key() ? "" : "*"); }

std::string operations_text(const std::vector<RequestOp>& operations) {
  std::string line;
  for (const RequestOp& operation : operations) {
    if (!line.empty()) line += ", ";
    if (const auto* range = std::get_if<Range>(&operation.request))
      line += "get " + keys_text(range->keys);
    else if (const auto* put = std::get_if<Put>(&operation.request))
      line += "put " + abbreviated(put->key, 40);
    else if (const auto* removal = std::get_if<Delete>(&operation.request))
      line += "delete " + keys_text(removal->keys);
    else
      line += "Txn";
  }
  return line;
}

}  // namespace

std::string TxnPayload::text() const {
  if (txn.compare.empty()) return abbreviated(operations_text(txn.success), 120);
  std::string line = "Txn on " + keys_text(txn.compare.front().keys) + ": " + operations_text(txn.success);
  if (!txn.failure.empty()) line += "; else " + operations_text(txn.failure);
  return abbreviated(line, 120);
}

std::string TxnReplyPayload::text() const {
  if (!result) return std::string(text_of(result.error));
  std::string line = result.reply.succeeded ? "succeeded" : "failed";
  for (const ResponseOp& response : result.reply.responses)
    if (const auto* range = std::get_if<RangeReply>(&response.reply))
      line += range->kvs.empty() ? ", no key" : ", " + counted(range->kvs.size(), "key");
  return line + ", revision " + std::to_string(result.reply.revision);
}

std::string WatchPayload::text() const { return "watch " + keys_text(watch.keys); }

std::string EventsPayload::text() const {
  const Event& first = events.front();
  if (first.type == Event::Type::cancelled) return "cancelled";
  return (first.type == Event::Type::put ? "PUT " : "DELETE ") + abbreviated(first.kv.key, 40);
}

}  // namespace lockstep::etcd
