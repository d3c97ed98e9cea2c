// Tells the storage which snapshots it must keep, although newer ones replace them (ADR 39).
#pragma once

#include <optional>

#include <synod/storage.hpp>

namespace synod {

// The storage also holds the newest snapshot that the node knows of. Otherwise:
// 1. The storage finishes a newer one, and removes this one.
// 2. Before the node hears of that, it lends this one to a backup, which cannot read it.
class SnapshotHolds {
 public:
  explicit SnapshotHolds(Storage& storage) : storage_(storage) {}

  void saved(const SavedSnapshot& snapshot);
  // The newest one is a stub, which no backup needs.
  void forget_newest();
  // The snapshot that the node sends to other nodes.
  void set_sent(const std::optional<RoundNum>& round) {
    if (sent_ == round) return;
    sent_ = round;
    tell_storage();
  }
  // As Runner::hold_snapshot() and Runner::release_snapshot().
  [[nodiscard]] std::optional<SavedSnapshot> lend();
  void take_back();

 private:
  void tell_storage();

  Storage& storage_;
  std::optional<SavedSnapshot> newest_;
  std::optional<SavedSnapshot> lent_;
  std::optional<RoundNum> sent_;
};

}  // namespace synod
