// Which messages count: those of this cluster (H26), and only a few of a stranger (H29).
#pragma once

#include <cstdint>

#include "protocol/learning/fetcher.hpp"
#include "protocol/members/sources.hpp"
#include "protocol/members/strangers.hpp"
#include "protocol/shared/allowance.hpp"
#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

class Doorkeeper {
 public:
  Doorkeeper(const Shared& shared, const ClusterId& cluster_id, const Electorates& electorates,
             Sources& sources, const Strangers& strangers, const Fetcher& fetcher)
      : shared_(shared),
        cluster_id_(cluster_id),
        electorates_(electorates),
        sources_(sources),
        strangers_(strangers),
        fetcher_(fetcher) {}

  // Whether the message is from this node's cluster. False until the node knows its cluster.
  [[nodiscard]] bool is_ours(const Deliver& deliver) const;
  // Whether a message counts although this node does not know its sender.
  [[nodiscard]] bool allows_from_stranger(NodeId stranger, const Message& message) const;
  // This node sends so many bytes of entries or of a snapshot to `node`.
  void charge(NodeId node, std::uint64_t bytes);

 private:
  const Shared& shared_;
  const ClusterId& cluster_id_;
  const Electorates& electorates_;
  Sources& sources_;
  const Strangers& strangers_;
  const Fetcher& fetcher_;
  // A former member may ask for the log up to its removal. A short question can cost a megabyte, so
  // all such callers share this.
  Allowance answers_to_strangers_{64'000'000};

  SYNOD_RECORDED(answers_to_strangers_);
};

}  // namespace synod::protocol
