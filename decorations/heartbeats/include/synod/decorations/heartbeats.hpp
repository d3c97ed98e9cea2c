// File: decorations/heartbeats.hpp
//
// Keeps the log of an idle cluster moving, so that a node detects a failed disk even while no
// client appends.
#pragma once

#include <functional>

#include <synod/decoration.hpp>

namespace synod {

// A silence begins when this node applies an entry, asks for a heartbeat, or ends one. Once it has
// lasted for the node's interval, the leader appends a heartbeat, and any other node asks the
// leader for one. At most one heartbeat of this node is under way. No node campaigns for a
// heartbeat.
class Heartbeats final : public Decoration {
 public:
  struct Options {
    // The longest silence while this node does not lead. 0: no limit.
    Duration interval = std::chrono::minutes(10);
    // The longest silence while it leads. 0: no limit, until another node asks.
    Duration leader_interval = std::chrono::minutes(5);
    // A heartbeat comes early by a random part of the interval, up to this one. Values above 50
    // count as 50.
    std::uint32_t jitter_percent = 10;
    // Makes the entry of each heartbeat, without an id, on the node's thread. If it is empty or
    // throws, the heartbeat is a no-op.
    std::function<Entry()> make_entry = nullptr;
  };

  Heartbeats() : Heartbeats(Options{}) {}
  explicit Heartbeats(Options options) : options_(std::move(options)) {}

  // The heartbeats that this node began to append.
  [[nodiscard]] std::uint64_t appended() const { return appended_; }

  // Call it on the node's executor, at any time; see Node::follow_setting().
  void set_options(Options options) { options_ = std::move(options); }
  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] std::string_view name() const override { return "heartbeats"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  void on_message(DecorationContext& context, NodeId from,
                  std::span<const std::byte> bytes) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;

 private:
  void begin_silence(DecorationContext& context);
  void append(DecorationContext& context);
  void ask_leader(DecorationContext& context);
  [[nodiscard]] Entry make_entry() const;

  Options options_;
  Leader leader_;
  Timestamp silent_since_;
  std::int64_t early_permille_ = 0;
  bool is_under_way_ = false;
  std::uint64_t appended_ = 0;
};

}  // namespace synod
