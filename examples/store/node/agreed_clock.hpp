// A decoration that tells the time of day that the clocks of a quorum have reached. So one clock
// that runs ahead cannot expire any key. See ADR 47.
#pragma once

#include <functional>
#include <map>
#include <optional>

#include <synod/decoration.hpp>

#include "store/keys/record.hpp"

namespace store {

template <class Clock>
Time milliseconds_of() {
  return Clock::now().time_since_epoch() / std::chrono::milliseconds(1);
}

// A machine that was paused together with its clocks stamps entries with an old time for up to a
// second. If the log was idle, a key from such an entry can expire early.
class AgreedClock final : public synod::Decoration {
 public:
  // This machine's clocks, in milliseconds. The second never jumps.
  explicit AgreedClock(std::function<Time()> wall = milliseconds_of<std::chrono::system_clock>,
                       std::function<Time()> steady = milliseconds_of<std::chrono::steady_clock>)
      : wall_(std::move(wall)), steady_(std::move(steady)) {}

  // Returns nullopt until a quorum has answered for the first time.
  [[nodiscard]] std::optional<Time> now() const;
  // How much later it may be, because the node knows too few clocks to outvote a wrong one.
  [[nodiscard]] Time uncertainty() const { return uncertainty_; }
  // Whether the clocks of a quorum show that time, give or take a second.
  [[nodiscard]] bool is_confirmed() const { return is_confirmed_; }

  [[nodiscard]] std::string_view name() const override { return "store_clock"; }
  [[nodiscard]] bool wants_each_entry() const override { return false; }
  void on_start(synod::DecorationContext& context) override { due_ = context.now(); }
  [[nodiscard]] synod::Timestamp deadline() const override { return due_; }
  void on_deadline(synod::DecorationContext& context) override;
  void on_message(synod::DecorationContext& context, synod::NodeId from,
                  std::span<const std::byte> bytes) override;

 private:
  void agree(synod::DecorationContext& context);
  void warn(synod::DecorationContext& context);

  std::function<Time()> wall_, steady_;
  synod::Timestamp due_ = synod::Timestamp::max();
  // How far each member's clock is ahead of steady_(). A right one counts even while it is down.
  std::map<synod::NodeId, Time> offsets_;
  std::optional<Time> agreed_offset_;
  std::map<synod::NodeId, Time> heard_;
  Time uncertainty_ = 0;
  bool is_confirmed_ = false;
  bool has_warned_ = false;
};

}  // namespace store
