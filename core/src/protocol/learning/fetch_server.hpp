// The other side of a Fetcher: it answers another node's request for committed entries.
#pragma once

#include <cstdint>

#include <synod/message.hpp>

#include "protocol/log/learner.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// Serves only entries that are committed, from the first requested round up to the first gap or to
// the limits of one answer. An entry that exceeds Limits::fetch_bytes_max travels alone.
class FetchServer {
 public:
  FetchServer(Shared& shared, const Learner& learner) : shared_(shared), learner_(learner) {}

  // Always sends an answer, which also says how far this node is. Returns the bytes that it counted
  // against the limit. To the asker, the log seems to end with the round `last`.
  [[nodiscard]] std::uint64_t serve(NodeId asker, const Fetch& fetch, RoundNum last);
  // Sends the entries above `applied` unasked, if they are so few that asking would cost more.
  void offer(NodeId member, RoundNum applied);

 private:
  Shared& shared_;
  const Learner& learner_;

  SYNOD_RECORDED();
};

}  // namespace synod::protocol
