// File: decorations/catch_up.hpp
//
// Helps a node that fell behind to catch up with the others quickly.
#pragma once

#include <optional>
#include <vector>

#include <synod/decoration.hpp>

namespace synod {

// The node itself fetches the rounds that it lacks from the lowest one upwards, or a snapshot if
// they are gone. This decoration fetches higher ones downwards, from several peers at once. So the
// two seldom ask for the same round, and a fetch that fails here never holds the node up.
//
// Fetched entries wait in memory for the rounds below them, and take about 8 * in_flight_max *
// range_bytes. A peer that answers late is skipped for 60 times `timeout`.
class CatchUp final : public Decoration {
 public:
  struct Options {
    // The maximum size of one fetch. Keep both at about half of Limits::fetch_entries_max and
    // fetch_bytes_max: the decoration leaves the lowest two ranges to the node.
    std::uint64_t range_rounds = 2048;
    // The bytes of one fetch, as estimated from the latest entries. Keep it at about half of
    // Limits::fetch_bytes_max.
    std::uint64_t range_bytes = 512u << 10;
    std::uint32_t in_flight_max = 4;  // Fetches without an answer; one for each peer.
    // After this time without an answer, the decoration asks another peer.
    Duration timeout = std::chrono::milliseconds(500);
  };

  CatchUp() : CatchUp(Options{}) {}
  explicit CatchUp(Options options) : options_(std::move(options)) {}

  // Call it on the node's executor, at any time; see Node::follow_setting().
  void set_options(Options options) { options_ = std::move(options); }
  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] std::string_view name() const override { return "catch_up"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override { return due_; }
  void on_deadline(DecorationContext& context) override;

 private:
  struct Range {
    NodeId peer;
    RoundRange rounds;
    Timestamp expires;
    bool is_answered = false;  // The peer has answered a fetch since: this one, or the node's own.
  };

  void note_size(std::uint64_t bytes);
  [[nodiscard]] std::uint64_t rounds_per_range() const;
  void drop_finished(const std::vector<RoundRange>& missing, const std::vector<PeerStatus>& peers,
                     Timestamp now);
  void forgive(const std::vector<PeerStatus>& peers, Timestamp now);
  [[nodiscard]] bool may_ask(const PeerStatus& peer, Timestamp now) const;
  [[nodiscard]] std::optional<RoundRange> highest_unasked(const std::vector<RoundRange>& missing,
                                                          RoundRange within) const;

  Options options_;
  std::vector<GapRange> gaps_;
  std::vector<Range> ranges_;  // In flight, by descending rounds.
  std::vector<Range> late_;    // Overdue; the decoration does not ask their peers.
  NodeId busy_leader_;
  Timestamp busy_until_;
  std::uint64_t sample_entries_ = 0;  // Of the latest commits.
  std::uint64_t sample_bytes_ = 0;
  Timestamp due_ = Timestamp::max();
};

}  // namespace synod
