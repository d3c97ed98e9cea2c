#include "comparison.hpp"

#include <algorithm>

namespace synod::verification {

Comparison::Comparison(RoundNum round, const std::vector<NodeId>& acceptors, Digest own,
                       Timestamp now)
    : round_(round),
      own_(own),
      silent_(acceptors),
      acceptors_(acceptors.size()),
      began_at_(now),
      ask_at_(now) {}

void Comparison::add(NodeId node, Digest digest, bool is_independent) {
  if (std::erase(silent_, node) == 0 || !digest.has_value()) return;
  if (!is_independent) copies_.push_back(node);
  std::vector<NodeId>& nodes = nodes_by_digest_[*digest];
  nodes.insert(std::ranges::upper_bound(nodes, node), node);
}

std::vector<NodeId> Comparison::ask(Timestamp now, Duration pause, bool is_last_time) {
  constexpr int kDoublingsMax = 5;
  ask_at_ = is_last_time ? Timestamp::max() : now.after(pause * (1 << doublings_));
  doublings_ = std::min(doublings_ + 1, kDoublingsMax);
  return silent_;
}

std::vector<NodeId> Comparison::majority() const {
  for (const auto& [digest, nodes] : nodes_by_digest_) {
    if (2 * nodes.size() > acceptors_) return nodes;
  }
  return {};
}

std::vector<NodeId> Comparison::witnesses() const {
  std::vector<NodeId> nodes = majority();
  for (const NodeId node : copies_) std::erase(nodes, node);
  return 2 * nodes.size() > acceptors_ ? nodes : std::vector<NodeId>();
}

Verification::Result Comparison::result() const {
  using Verdict = Verification::Verdict;
  Verification::Result result{round_, Verdict::kUndecided, acceptors_, 0, {}};
  if (!own_.has_value()) return result;
  for (const auto& [digest, nodes] : nodes_by_digest_) {
    if (digest == *own_) {
      result.agreed = nodes.size();
    } else {
      result.differing.append_range(nodes);
    }
  }
  std::ranges::sort(result.differing);
  if (2 * result.agreed > acceptors_) {
    result.verdict = Verdict::kAgreed;
  } else if (!witnesses().empty()) {
    result.verdict = Verdict::kOdd;
  }
  return result;
}

std::string Comparison::describe() const {
  std::string text = "the digests of round " + to_string(round_) + " differ: this node has " +
                     (own_.has_value() ? std::to_string(*own_) : "none") + "; of " +
                     std::to_string(acceptors_) + " acceptors";
  for (const auto& [digest, nodes] : nodes_by_digest_) {
    text += nodes.size() == 1 ? ", node" : ", nodes";
    for (const NodeId node : nodes) text.append(" ").append(to_string(node));
    text += (nodes.size() == 1 ? " has " : " have ") + std::to_string(digest);
  }
  return text;
}

}  // namespace synod::verification
