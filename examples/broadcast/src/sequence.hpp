// The replicated state: every value in the order of its delivery.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <map>
#include <optional>
#include <string>

#include <cereal/types/map.hpp>
#include <synod/state.hpp>

#include "broadcast/src/messages.hpp"

namespace broadcast {

// The values that one instance of Paxos, a round of the log, added to the sequence.
struct Delivery {
  std::uint64_t instance = 0;
  std::string lines;  // Each value, and a newline after it.

  friend bool operator==(const Delivery&, const Delivery&) = default;
  void serialize(auto& archive) { archive(instance, lines); }
};

// Takes each client's values in their order, and once: it skips values that it has, and a batch
// that would leave a gap. It keeps all values, because a learner that starts late needs all of
// them.
class Sequence {
 public:
  using Entry = Batch;
  using Outcome = std::uint64_t;  // How many values of the batch's session the sequence has now.
  using Piece = Delivery;

  // What belongs to one process. It outlasts a snapshot, so the process delivers nothing twice.
  struct Local {
    std::function<void(const Delivery&)> deliver;
    std::size_t deliveries = 0;
  };

  Outcome apply(const synod::ApplyContext& context, const Batch& batch, Local& local);
  // Delivers what the process has not delivered yet.
  void on_loaded(Local& local) const;
  // A new acceptor votes after so many rounds.
  [[nodiscard]] std::uint64_t concurrency() const { return 64; }

  [[nodiscard]] std::function<std::optional<Piece>()> freeze() const;
  void restore(Piece piece);
  void serialize(auto& archive, std::uint32_t /*version*/) { archive(counts_); }
  friend bool operator==(const Sequence&, const Sequence&) = default;

 private:
  std::deque<Delivery> deliveries_;
  std::map<std::uint64_t, std::uint64_t> counts_;  // By session.
};

}  // namespace broadcast
