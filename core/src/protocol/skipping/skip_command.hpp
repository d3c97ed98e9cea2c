// Carries out an operator's command to skip an entry (ADR 72).
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "protocol/shared/electorates.hpp"
#include "protocol/shared/shared.hpp"
#include "protocol/skipping/pledges.hpp"
#include "protocol/skipping/voids.hpp"

namespace synod::protocol {

// First asks all members, which binds none of them. If each can prove that it never applied the
// entry, or the operator vouches for it, those that answered become the parties of an attempt. The
// command then only watches this node's pledge. SkipEnded follows in any case.
class SkipCommand {
 public:
  SkipCommand(Shared& shared, const Electorates& electorates, const Voids& voids, Pledges& pledges)
      : shared_(shared), electorates_(electorates), voids_(voids), pledges_(pledges) {}

  // Replaces a command that runs. Requires: the node has applied all rounds before `skip.round`.
  void begin(const Skip& skip);
  void on(NodeId from, Incarnation incarnation, const SkipAnswer& answer);
  [[nodiscard]] bool runs() const { return stage_ != Stage::kIdle; }
  [[nodiscard]] const SkipAttempt& attempt() const { return attempt_; }
  // Call it once a turn while the command runs. `own` is as for Pledges::answer().
  void settle(std::optional<SkipStance> own);
  [[nodiscard]] Timestamp deadline() const;

 private:
  enum class Stage : std::uint8_t { kIdle, kAsking, kPledged };
  struct Heard {
    Incarnation incarnation;
    SkipAnswer answer;
  };

  void ask(std::optional<SkipStance> own);
  void watch();
  void end(std::string failure, bool may_still_happen = false);
  // Why `node` needs the operator's word; empty if it does not.
  [[nodiscard]] std::string doubt_about(NodeId node) const;
  [[nodiscard]] std::string refusal() const;
  [[nodiscard]] bool has_quorums() const;
  [[nodiscard]] std::string words(const std::vector<NodeId>& vouched) const;

  Shared& shared_;
  const Electorates& electorates_;
  const Voids& voids_;
  Pledges& pledges_;
  Stage stage_ = Stage::kIdle;
  SkipAttempt attempt_;
  std::vector<NodeId> members_;
  std::vector<NodeId> vouched_;
  std::map<NodeId, Heard> heard_;
  Timestamp ask_at_;
  Timestamp give_up_at_;

  SYNOD_RECORDED(stage_, attempt_, members_, vouched_, heard_, ask_at_, give_up_at_);
};

}  // namespace synod::protocol
