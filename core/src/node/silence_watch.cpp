#include "node/silence_watch.hpp"

#include <algorithm>

namespace synod {

// Each roll call goes to all peers, so a node that is not among its receivers has left.
void SilenceWatch::on_roll_call(const std::vector<NodeId>& receivers, Timestamp now) {
  std::erase_if(unanswered_, [&](const Unanswered& each) {
    return !std::ranges::contains(receivers, each.node);
  });
  for (const NodeId node : receivers) {
    const auto first = std::ranges::find(unanswered_, node, &Unanswered::node);
    if (first == unanswered_.end()) {
      unanswered_.push_back({node, now});
    } else if (const Duration silence = now.since(first->sent_at); silence >= patience_) {
      communicator_.on_silence(node, silence);
    }
  }
}

void SilenceWatch::forget(NodeId node) {
  std::erase_if(unanswered_, [node](const Unanswered& each) { return each.node == node; });
}

}  // namespace synod
