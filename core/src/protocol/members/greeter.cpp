#include "protocol/members/greeter.hpp"

#include <utility>
#include <vector>

#include "base/add_once.hpp"

#include <synod/detail/check.hpp>

namespace synod::protocol {

// A node that has left, or is not a member yet, may start with an empty directory and an old list:
// it must hear of this cluster before it founds another one (H26).
void Greeter::greet() {
  if (shared_.now < greet_at_ || electorates_.newest() == nullptr) return;
  const Duration idle = shared_.options.idle_interval;
  greet_at_ = shared_.now.after(idle);
  std::vector<NodeId> nodes = electorates_.missing();
  if (participant_.may_vote()) {
    for (const NodeId peer : shared_.options.peers) add_once(nodes, peer);
    for (const Member& founder : shared_.options.founders.members) {
      if (!electorates_.has_member(founder.id)) add_once(nodes, founder.id);
    }
  }
  std::erase(nodes, shared_.options.id);
  std::erase_if(nodes, [&](NodeId id) {
    return electorates_.has_member(id) || peers_.has_heard(id, shared_.now.after(-idle / 2));
  });
  shared_.outbox.call(std::move(nodes));
}

// In an idle cluster this node may not have heard a quorum lately. The caller must check again.
void Greeter::ask_for_signs_of_life(NodeId without) {
  // Without the state a node does not know who the members are.
  const ElectoratePtr& electorate = electorates_.newest();
  if (!participant_.may_vote() || electorate == nullptr || shared_.now < ask_for_life_at_) return;
  ask_for_life_at_ = shared_.now.after(shared_.options.retransmit_after);
  std::vector<NodeId> others = shared_.without_self(electorate->acceptors());
  std::erase(others, without);
  shared_.outbox.call(std::move(others));
}

void Greeter::tell_of_the_cluster(const Speaker& speaker) {
  SYNOD_CHECK(electorates_.genesis().has_value(), "the cluster is founded");
  asked_for_cluster_at_ = shared_.now;
  GenesisNote note;
  note.answer_wanted = false;
  if (speaker.reached) note.reaches = speaker.incarnation;
  note.lives =
      peers_.heard_quorums(shared_.now.after(-32 * shared_.options.retransmit_after), false);
  note.map = *electorates_.genesis();
  shared_.outbox.send_after_records(speaker.id, std::move(note));
  if (!note.lives) ask_for_signs_of_life(speaker.id);
}

}  // namespace synod::protocol
