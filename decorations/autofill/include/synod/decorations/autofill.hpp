// File: decorations/autofill.hpp
//
// Closes the gaps below committed rounds, many at once. The core closes them too, one after the
// other.
#pragma once

#include <vector>

#include <synod/decoration.hpp>

namespace synod {

// Works on one batch at a time: the lowest rounds that have been missing for `delay`. It fetches
// exactly these rounds from a peer. The leader appends a no-op in those that no peer has applied.
// It repeats this until the batch is closed, and never campaigns.
class Autofill final : public Decoration {
 public:
  struct Options {
    // The decoration ignores younger gaps, because messages in flight may close them.
    Duration delay = std::chrono::milliseconds(50);
    std::uint64_t batch_rounds = 64;  // The missing rounds that the decoration works on at once.
    // The pause before the first repeat of a batch. It doubles with each repeat, up to 32 times
    // this.
    Duration retry_after = std::chrono::milliseconds(200);
  };

  Autofill() : Autofill(Options{}) {}
  explicit Autofill(Options options) : options_(options) {}

  // Call it on the node's executor, at any time; see Node::follow_setting().
  void set_options(Options options) { options_ = options; }
  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] std::string_view name() const override { return "autofill"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;

 private:
  [[nodiscard]] bool is_batch_open() const;
  void choose_batch(Timestamp now);
  void close(DecorationContext& context, const std::vector<PeerStatus>& peers, RoundRange rounds);
  [[nodiscard]] const PeerStatus* choose_peer(const std::vector<PeerStatus>& peers,
                                              RoundNum round) const;

  Options options_;
  std::vector<GapRange> gaps_;
  std::vector<RoundRange> batch_;
  std::uint32_t attempts_ = 0;  // At this batch.
  Timestamp retry_at_;
  std::size_t turn_ = 0;  // Selects the next peer to ask.
};

}  // namespace synod
