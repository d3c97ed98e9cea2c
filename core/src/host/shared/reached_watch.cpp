#include "host/shared/reached_watch.hpp"

#include <algorithm>
#include <string>

namespace synod {
namespace {

// The first messages of a node may come before this one has called it.
constexpr int kUnreachedMax = 8;

}  // namespace

void ReachedWatch::belong(ClusterId cluster) {
  CommunicatorWrapper::belong(cluster);
  is_watching_ = false;
}

void ReachedWatch::reach(const std::vector<Member>& members) {
  listed_.clear();
  listed_.reserve(members.size());
  for (const Member& member : members) listed_.push_back(member.id);
  CommunicatorWrapper::reach(members);
}

void ReachedWatch::receive(std::span<Received> received) {
  for (const Received& each : received) {
    if (!is_watching_) break;
    watch(each);
  }
  CommunicatorWrapper::receive(received);
}

void ReachedWatch::watch(const Received& received) {
  if (received.reached) {
    is_watching_ = false;
    return;
  }
  if (!std::ranges::contains(listed_, received.from) || ++unreached_ < kUnreachedMax) return;
  is_watching_ = false;
  // A communicator that reports where it listens, as the one for TCP does, explains by itself why
  // it does not reach a node.
  if (!status().listens_at.empty()) return;
  warn("the messages of node " + to_string(received.from) +
       " arrive, but this node's communicator has set Received::reached for none, and no cluster "
       "is founded without it. In a communicator of your own, set it if the sender listens at the "
       "address that reach() gave, or derive from synod::PacketCommunicator: "
       "docs/how-to/communicator.md");
}

}  // namespace synod
