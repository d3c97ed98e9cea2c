#include "protocol/replica/doorkeeper.hpp"

#include <variant>

#include <synod/probe.hpp>

namespace synod::protocol {

bool Doorkeeper::is_ours(const Deliver& deliver) const {
  const bool ours = cluster_id_ != ClusterId() && deliver.cluster == cluster_id_;
  if (!ours) SYNOD_MARK("replica.hears-a-stranger");
  return ours;
}

bool Doorkeeper::allows_from_stranger(NodeId stranger, const Message& message) const {
  if (const auto* const entries = std::get_if<Entries>(&message)) {
    const bool was_asked = entries->nonce == strangers_.nonce_for(stranger) ||
                           fetcher_.has_asked(stranger, entries->nonce);
    return was_asked && strangers_.trusts(stranger);
  }
  // The fetcher takes chunks only from the node that it asked.
  if (std::holds_alternative<SnapshotChunk>(message)) return strangers_.trusts(stranger);
  if (std::holds_alternative<Announcement>(message) ||
      std::holds_alternative<VersionAnswer>(message))
    return electorates_.welcomes(stranger);
  if (std::holds_alternative<Fetch>(message) || std::holds_alternative<SnapshotRequest>(message)) {
    return electorates_.welcomes(stranger) || answers_to_strangers_.is_left(shared_.now);
  }
  return std::holds_alternative<ReadQuery>(message) || std::holds_alternative<Beat>(message) ||
         std::holds_alternative<Retain>(message);
}

void Doorkeeper::charge(NodeId node, std::uint64_t bytes) {
  const bool is_welcome = sources_.knows(node) || electorates_.welcomes(node);
  if (!is_welcome) answers_to_strangers_.spend(bytes, shared_.now);
}

}  // namespace synod::protocol
