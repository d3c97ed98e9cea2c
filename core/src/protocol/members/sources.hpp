// The other nodes that this node knows: it listens to them, and asks them for settled entries.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include <synod/state_machine.hpp>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// The members of all known rounds that are not applied, or the founders until there are any, and
// the listed peers.
class Sources {
 public:
  Sources(const Shared& shared, const StateMachine& state, const Electorates& electorates)
      : shared_(shared), state_(state), electorates_(electorates) {}

  // Looks them up anew only when the electorates have changed.
  [[nodiscard]] const std::vector<NodeId>& all() {
    if (version_ != electorates_.version()) {
      version_ = electorates_.version();
      all_ = find();
    }
    return all_;
  }
  // Whether `id` is in all(), has an admitted incarnation, or is a member in a known round.
  [[nodiscard]] bool knows(NodeId id);

 private:
  [[nodiscard]] std::vector<NodeId> find() const;

  const Shared& shared_;
  const StateMachine& state_;
  const Electorates& electorates_;
  std::vector<NodeId> all_;
  std::optional<std::uint64_t> version_;

  SYNOD_RECORDED(all_, version_);
};

}  // namespace synod::protocol
