#include "sim/trace/trace.hpp"
#include <algorithm>
#include <utility>

namespace lockstep {

ProcessId Trace::declare_process(std::string name, Role role) {
  processes_.push_back({std::move(name), role});
  return ProcessId(static_cast<std::uint32_t>(processes_.size()));
}

Resource Trace::declare_resource(std::string name) {
  resources_.push_back(std::move(name));
  return Resource(static_cast<std::uint32_t>(resources_.size()));
}

PayloadId Trace::add_payload(std::shared_ptr<const Payload> payload) {
  payloads_.push_back(std::move(payload));
  return static_cast<PayloadId>(payloads_.size());
}

Trace Trace::split() {
  std::vector<Fact> facts = std::exchange(facts_, {});
  Trace so_far = *this;
  so_far.facts_ = std::move(facts);
  forget_facts();
  return so_far;
}

std::int64_t Trace::note_of(std::size_t fact) const {
  const auto found = std::lower_bound(notes_.begin(), notes_.end(), std::pair(fact, INT64_MIN));
  return found != notes_.end() && found->first == fact ? found->second : 0;
}

Resource Trace::key_of(Resource lock) const {
  const auto found = std::find_if(keys_.begin(), keys_.end(), [lock](const auto& one) { return one.first == lock; });
  return found == keys_.end() ? lock : found->second;
}

std::string_view Trace::key_name(Resource resource) const {
  for (const auto& [lock, key] : keys_)
    if (resource == lock || resource == key) return name_of(resource == lock ? key : lock);
  return name_of(resource);
}

std::string_view Trace::name_of(ProcessId process) const {
  return process ? std::string_view(processes_.at(process.value - 1).name) : "nobody";
}

std::string_view Trace::name_of(Resource resource) const {
  return resource ? std::string_view(resources_.at(resource.value - 1)) : "nothing";
}

std::uint64_t Trace::digest() const {
  if (!defers_digest_) return digest_.value();
  Digest whole;
  for (const Fact& fact : facts_) whole.add(fact);
  return whole.value();
}

std::string to_hex(std::uint64_t digest) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text(16, '0');
  for (int i = 15; i >= 0; --i, digest >>= 4) text[static_cast<std::size_t>(i)] = digits[digest & 15];
  return text;
}

}  // namespace lockstep
