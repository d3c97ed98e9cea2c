// File: decorations/snapshots.hpp
//
// Takes snapshots after a number of entries or after some time, one node after the other. The core
// takes them by size, with or without this decoration (Tuning::snapshot_every_bytes).
#pragma once

#include <cstdint>
#include <optional>

#include <synod/decoration.hpp>

namespace synod {

// A node whose snapshot is due tells the other members, until the snapshot is saved. It does so for
// the period `notice`, and begins if no other node was saving or had priority in that period. The
// node whose last snapshot is the oldest goes first. No node waits for an answer, so a node that
// dies delays the others by at most `notice`.
//
// No snapshot is due while the state does not change: no-ops do not count, but entries of
// components do. Every snapshot resets the rules `entries`, `bytes` and `interval`, whatever caused
// it.
class Snapshots final : public Decoration {
 public:
  struct Options {
    // A snapshot is due when the state has applied this many entries since the last one. 0: never.
    std::uint64_t entries = 100'000;
    // It is also due when these entries have this many bytes. 0: never. Keep it well below
    // Tuning::snapshot_every_bytes, at which a node does not wait for its turn.
    std::uint64_t bytes = 0;
    // It is also due this long after the first of these entries. Zero: never.
    Duration interval = std::chrono::minutes(10);
    // Must exceed a round trip plus the longest time for which a snapshot stops the node's thread.
    Duration notice = std::chrono::seconds(1);
    // The other nodes wait at most this long for a node that saves. It is also the pause after a
    // snapshot that failed.
    Duration patience = std::chrono::minutes(1);
  };

  Snapshots() : Snapshots(Options{}) {}
  explicit Snapshots(Options options) { set_options(options); }

  // Call it on the node's executor, at any time; see Node::follow_setting().
  void set_options(Options options);
  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] std::string_view name() const override { return "snapshots"; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;

 private:
  void on_changed(RoundNum round, std::uint64_t entries, Timestamp now);
  void on_saved(RoundNum round, Timestamp now);
  void on_failed(Timestamp now);
  [[nodiscard]] Timestamp due_at() const;
  // False if the node cannot take a snapshot now.
  [[nodiscard]] bool wait_for_turn(DecorationContext& context);
  void tell_others(DecorationContext& context) const;

  Options options_;
  NodeId id_;
  RoundNum saved_;             // The round of the last snapshot.
  RoundNum changed_;           // The last round that changed the state.
  std::uint64_t unsaved_ = 0;  // Entries that changed it since the last snapshot.
  std::uint64_t unsaved_bytes_ = 0;
  Timestamp unsaved_since_;
  std::optional<Timestamp> waiting_since_;
  std::optional<Timestamp> saving_since_;
  Timestamp yields_until_;
  Timestamp rests_until_;
};

}  // namespace synod
