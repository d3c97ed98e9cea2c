// The replicated state. This class is all that Synod knows of the store.
#pragma once

#include <functional>
#include <optional>
#include <tuple>

#include <cereal/types/deque.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/utility.hpp>
#include <cereal/types/variant.hpp>
#include <cereal/types/vector.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/state.hpp>

#include "store/batch.hpp"
#include "store/keys/databases.hpp"

namespace store {

class Store {
 public:
  using Entry = std::variant<Batch, Sweep>;
  using Outcome = Answer;
  // Belongs to the node, and is not replicated.
  struct Local {
    Listener* listener = nullptr;
    KeyTotals totals;
    Time time = 0;
    std::uint64_t work = 0;  // Of the entries that this process has applied.
    // The node applies many entries before it delivers their answers. This bounds its own replies.
    std::uint64_t node = 0;
    std::int64_t reply_room = INT64_MAX;
  };

  Answer apply(const synod::ApplyContext& context, const Entry& entry, Local& local);
  // For a batch without writes. A stale read never needs a sweep.
  [[nodiscard]] Answer read(const Batch& batch, bool is_stale, std::uint64_t seed) const;
  [[nodiscard]] std::optional<Type> type_of(Text key) const;

  // With this, operators can change the members.
  auto components() { return std::tie(members_); }

  // Snapshots: see docs/how-to/large-state.md.
  using Piece = store::Piece;
  [[nodiscard]] std::function<std::optional<Piece>()> freeze(std::size_t piece_bytes = 128u << 10);
  void restore(const Piece& piece);
  void serialize(auto& archive, std::uint32_t /*version*/) { archive(time_, keys_[0]); }
  void on_loaded(Local& local) const;

 private:
  Answer run(const Batch& batch, Local& local, synod::RoundNum round);
  Answer run(const Sweep& sweep, Local& local, synod::RoundNum round);

  Databases keys_;
  Time time_ = 0;  // The highest time of any entry so far, unless a Sweep has set it back.
  synod::Membership members_;
};

}  // namespace store
