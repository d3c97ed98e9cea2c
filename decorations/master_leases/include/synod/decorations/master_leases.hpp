// File: decorations/master_leases.hpp
//
// Lets the leader answer linearizable reads without asking other nodes. This relies on clocks: read
// docs/how-to/decorations.md first.
#pragma once

#include <synod/decoration.hpp>

namespace synod {

// Makes each linearizable read ask for a lease. The core grants, checks and releases leases,
// because a grant binds the acceptor and its journal (ADR 35).
class MasterLeases final : public Decoration {
 public:
  struct Options {
    // If a leader dies while it serves reads, the next election waits this long. It should be
    // several round trips. Each member grants at most its Tuning::lease_max. 0: no leases.
    Duration duration = std::chrono::seconds(1);
  };

  MasterLeases() = default;
  explicit MasterLeases(Options options) : options_(options) {}

  // Call it on the node's executor, at any time; see Node::follow_setting().
  // Nodes may have different durations.
  void set_options(Options options) { options_ = options; }
  [[nodiscard]] const Options& options() const { return options_; }

  [[nodiscard]] std::string_view name() const override { return "master_leases"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  [[nodiscard]] bool wants_votes() const override { return false; }
  ReadVerdict on_read(DecorationContext& context, ReadRequest& request) override;

 private:
  Options options_;
};

}  // namespace synod
