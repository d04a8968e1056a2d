// How a client waits for replies: the awaiters behind Client::ask and Client::ask_all.
//
// They live in the frame of the asking coroutine and have room for the replies, so that asking allocates nothing.
// What they do is in client_process.cpp.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "sim/kernel/assert.hpp"
#include "sim/kernel/strand.hpp"
#include "sim/model/request.hpp"
#include "sim/trace/ids.hpp"

namespace lockstep {

class ClientProcess;
struct WaitRef;

/// What Ask and AskAll have in common.
class PendingReplies : public Waiter {
 public:
  static constexpr std::size_t nodes_max = 32;

  bool await_ready() const noexcept { return false; }
  void await_suspend(std::coroutine_handle<> caller);

 protected:
  PendingReplies(ClientProcess& client, Strand& strand, std::span<const NodeId> nodes, Reply* replies,
                 const Request& request, Duration timeout, std::size_t enough, std::size_t too_many)
      : Waiter(strand, &PendingReplies::give_up),
        client_(&client),
        nodes_(nodes.data()),
        replies_(replies),
        count_(static_cast<std::uint32_t>(nodes.size())),
        enough_(static_cast<std::uint32_t>(enough)),
        too_many_(static_cast<std::uint32_t>(too_many)),
        pending_(~std::uint32_t{0} >> (32 - nodes.size())),
        timeout_(timeout),
        request_(&request) {
    SIM_ASSERT(!nodes.empty() && nodes.size() <= nodes_max, "a client asks between 1 and 32 nodes at once");
  }
  std::size_t count() const { return count_; }

 private:
  friend class ClientProcess;
  friend class RoutedRequests;
  static void give_up(Waiter& waiter);
  void send();
  [[gnu::noinline]] void send_round(WaitRef self);
  void send_to(std::uint32_t branch, std::int64_t round, WaitRef self);
  void write_off(std::uint32_t branch);
  bool awaits(unsigned branch) const { return (pending_ >> branch & 1) != 0; }
  /// The reply of one branch is there; true when it was the last one, or enough have said yes, or too many have not.
  bool accept(unsigned branch, const Reply& reply) {
    replies_[branch] = reply;
    pending_ &= ~(std::uint32_t{1} << branch);
    --(reply.yes() ? enough_ : too_many_);
    if (pending_ == 0) return true;
    return (enough_ == 0 || too_many_ == 0) && leave_the_rest();
  }
  /// Does not wait for those that have not answered; always true.
  bool leave_the_rest();
  void go_on();
  void go_on_soon();

  ClientProcess* client_;
  const NodeId* nodes_;
  Reply* replies_;
  std::uint32_t count_;
  std::uint32_t enough_;       // so many more that say yes, and the rest is not waited for
  std::uint32_t too_many_;     // the same, of those that say anything else
  std::uint32_t pending_;      // a bit per branch that is not answered yet
  std::uint64_t first_message_ = 0;
  Duration timeout_;
  const Request* request_;
};

/// The awaiter of Client::ask.
class [[nodiscard]] Ask : public PendingReplies {
 public:
  Ask(ClientProcess& client, Strand& strand, NodeId node, const Request& request, Duration timeout)
      : PendingReplies(client, strand, {&node_, 1}, reply_, request, timeout, 1, 1), node_(node) {}
  ~Ask() {}
  Reply await_resume() const noexcept { return *reply_; }

 private:
  NodeId node_;
  union {  // written when it comes, and not before
    Reply reply_[1];
  };
};

/// The awaiter of Client::ask_all.
class [[nodiscard]] AskAll : public PendingReplies {
 public:
  AskAll(ClientProcess& client, Strand& strand, const std::vector<NodeId>& nodes, const Request& request,
         Duration timeout, std::size_t enough, std::size_t too_many)
      : PendingReplies(client, strand, nodes, replies_, request, timeout, enough, too_many) {}
  ~AskAll() {}
  /// The replies in the order of the nodes.
  std::span<const Reply> await_resume() const noexcept { return {replies_, count()}; }

 private:
  union {  // written by the replies alone: nothing is spent on the places of nodes that do not exist
    Reply replies_[nodes_max];
  };
};

}  // namespace lockstep
