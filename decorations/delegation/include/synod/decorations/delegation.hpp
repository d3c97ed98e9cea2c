// File: decorations/delegation.hpp
//
// Lets every node append: a follower forwards the entry to the leader instead of taking the lead.
// Reads take the same route if the node reaches no quorum.
#pragma once

#include <memory>

#include <synod/decoration.hpp>

namespace synod {

// A follower forwards each kGainLeadership append to the leader. The append completes when the
// follower applies the entry, so the caller reads its own write. The leader reports refusals with
// the voters' reasons. The follower resends the entry under the same id until it applies it, so
// copies have no second effect. Forwards follow the node's route to the leader (synod/leader.hpp),
// and wait while there is none.
//
// A problem at the leader itself, such as a full disk, reaches the caller as kLost, because another
// leader may succeed. A node dissents at most once in ten seconds.
class Delegation final : public Decoration {
 public:
  struct Options {
    // A forward that is neither answered nor applied is sent again after this. A read waits this
    // long for a quorum before it takes the route to the leader. At least a millisecond.
    Duration resend_after = std::chrono::milliseconds(100);
    // The maximum size of one message; a larger entry goes alone.
    std::size_t message_bytes = 256u << 10;
    // Entries that are forwarded and not applied yet. Past it, or past 16,384 entries, further ones
    // wait at this node.
    std::size_t window_bytes_max = 4u << 20;
    // If the leader's voter refuses an entry that this node's voter would accept, this node takes
    // the lead. A retry may then commit the entry, although most voters refuse it.
    bool dissents = false;
  };
  struct Stats {
    std::uint64_t forwarded = 0;  // Entries sent to another node, each sending counts.
    std::uint64_t served = 0;     // Entries appended here for others.
    SYNOD_PRINTED(forwarded, served);
  };

  Delegation() : Delegation(Options{}) {}
  explicit Delegation(Options options);
  ~Delegation() override;

  [[nodiscard]] const Stats& stats() const;
  // Appends that wait here.
  [[nodiscard]] std::size_t waiting() const;

  // Call it on the node's executor, at any time; see Node::follow_setting().
  void set_options(Options options);
  [[nodiscard]] const Options& options() const;

  [[nodiscard]] std::string_view name() const override { return "delegation"; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;
  AppendVerdict on_append(DecorationContext& context, const AppendRequest& request) override;
  ReadVerdict on_read(DecorationContext& context, ReadRequest& request) override;
  std::unique_ptr<Voter> wrap_voter(std::unique_ptr<Voter> voter) override;
  void on_shut_down(DecorationContext& context) override;
  [[nodiscard]] bool ignores_entries(EntryStage stage) const override;
  [[nodiscard]] bool wants_votes() const override { return false; }

 private:
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

}  // namespace synod
