// An operator's command to found the cluster, from its arrival to its answer.
#pragma once

#include <optional>
#include <string>
#include <utility>

#include "protocol/shared/shared.hpp"

namespace synod::protocol {

// A command is never recorded or passed on, and it expires. So it cannot found a second cluster
// later, when the founders' volumes are missing (H21). Each end is reported with FoundingEnded.
class FoundingCommand {
 public:
  explicit FoundingCommand(Shared& shared) : shared_(shared) {}

  // A repeated command extends the earlier one.
  void begin(Timestamp until) { until_ = until; }
  [[nodiscard]] bool is_open() const { return until_.has_value(); }
  [[nodiscard]] bool is_in_force() const { return is_open() && shared_.now < *until_; }
  [[nodiscard]] Timestamp deadline() const { return until_.value_or(Timestamp::max()); }

  void fail(std::string why, bool has_timed_out = false) {
    until_.reset();
    shared_.outbox.event(FoundingEnded{{}, std::move(why), has_timed_out});
  }
  // Call it after the genesis map is recorded. The answer waits until that record is durable:
  // after a crash, the founding would otherwise need a second command.
  void succeed(ClusterId cluster) {
    until_.reset();
    founded_ = cluster;
    sequence_ = shared_.outbox.sequence();
  }
  [[nodiscard]] bool is_about_to_succeed() const { return founded_ != ClusterId(); }
  void written(std::uint64_t sequence) {
    if (!is_about_to_succeed() || sequence < sequence_) return;
    shared_.outbox.event(FoundingEnded{std::exchange(founded_, ClusterId())});
  }

 private:
  Shared& shared_;
  std::optional<Timestamp> until_;
  ClusterId founded_;
  std::uint64_t sequence_ = 0;

  SYNOD_RECORDED(until_, founded_, sequence_);
};

}  // namespace synod::protocol
