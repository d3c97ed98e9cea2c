// What a follower does if the leader's voter refuses an entry that its own voter would accept.
#pragma once

#include <memory>

#include <synod/decoration.hpp>

namespace synod::delegation {

// Without delegation such a follower would lead, and the other voter could not block its entries.
// So it takes the lead. Voters that agree cause no election.
class Dissent {
 public:
  // Returns a voter that does what `voter` does.
  [[nodiscard]] std::unique_ptr<Voter> share(std::unique_ptr<Voter> voter);
  // The leader could not append `entry`, which this node has forwarded.
  void on_failure(DecorationContext& context, const Entry& entry, const AppendError& error);

 private:
  [[nodiscard]] bool would_accept(const Proposal& proposal) const;

  std::shared_ptr<Voter> voter_;
  Timestamp not_before_;
};

}  // namespace synod::delegation
