// A client's sessions, which number its entries and keep their outcomes.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <vector>

#include <synod/append.hpp>
#include <synod/origin.hpp>
#include <synod/types.hpp>

#include "requests/outcome_sizes.hpp"

namespace synod::client_detail {

// The cluster keeps a limited amount of outcomes for each session, starting at its oldest pending
// entry. Any other outcome is lost if the node that has it fails. So that room limits the appends
// in flight, and a client that needs more of them on a long link uses further sessions (ADR 28).
//
// A copy of a running virtual machine has the same sessions. If both copies gave an equal entry the
// same number, the cluster would take the second for a retry. So a nonce is drawn as late as
// possible, and after each pause the numbers go on at a random distance (ADR 103).
//
// A session is known by its place. Entries go to the first one that has room, among those in use.
// Invariant: the session at place 0 is always in use, even if it is not open.
class ClientSessions {
 public:
  // With outcomes of eight bytes, they have room for the largest window of the default Limits.
  static constexpr std::size_t kSessionsMax = 20;

  // Gives random bits that differ between copies of a process.
  using Draw = std::uint64_t (*)();

  // `draw` may be null, unless `nonce` is 0. An ordered session has no gaps between its numbers.
  ClientSessions(std::uint64_t nonce, Draw draw, Duration timeout, bool is_ordered);

  // Returns the nonce for a request that opens or renews the session; nullopt if one is under way.
  // Requires: place <= in_use().
  [[nodiscard]] std::optional<std::uint64_t> begin_opening(std::size_t place);
  void end_opening(std::size_t place) { sessions_[place].is_opening = false; }
  // The request that `began` then has succeeded.
  void opened(std::size_t place, const SessionId& id, Timestamp began);
  // Nil if it was never opened.
  [[nodiscard]] const SessionId& id(std::size_t place) const { return sessions_[place].id; }
  // The cluster says that this session, or the first one, has ended.
  void ended(const SessionId& id);
  // Another process uses this session too, so the next append opens a new one.
  void disown(const SessionId& id);
  // Returns those that are open, for the client to end them.
  [[nodiscard]] std::vector<SessionId> take_all();

  // The cluster forgets an unused session, which leaves the fate of its entries unknown. So this
  // stops using further sessions well before their time-out. Returns false if the first one needs
  // a renewal for that reason.
  bool review(Timestamp now);
  [[nodiscard]] std::size_t in_use() const { return in_use_; }

  [[nodiscard]] bool has_room() const { return place_with_room() < in_use_; }
  // Whether many small outcomes take all the room. Further sessions are not meant for large ones.
  [[nodiscard]] bool are_crowded() const;
  [[nodiscard]] bool has_unreleased() const;
  // Numbers an entry, in the last session if none has room.
  [[nodiscard]] SessionEntry name();
  // The append that `began` then has an outcome of so many bytes. Call it before release().
  void answered(const SessionEntry& entry, Timestamp began, std::size_t bytes);
  void release(const SessionEntry& entry);

  // The answer to an append `took` so long. If the append left crowded sessions, `crowded` is their
  // number, and otherwise 0. Returns whether to open the session at the place in_use().
  [[nodiscard]] bool wants_more_after(Duration took, std::size_t crowded);
  // The client has another node, to which the times of the last one do not apply.
  void forget_times();

 private:
  struct Session {
    std::uint64_t nonce = 0;  // It is 0 until it is drawn.
    Origin origin = Origin();
    std::uint64_t skipped = 0;  // The entries' numbers are so much higher than those of `origin`.
    SessionId id = {};
    Timestamp used_at = {};  // When the last renewing request began; 0: the session is gone.
    bool is_opening = false;
  };

  [[nodiscard]] Session* find(const SessionId& id);
  [[nodiscard]] bool is_fresh(const Session& session, Timestamp now) const;
  // in_use() if there is none.
  [[nodiscard]] std::size_t place_with_room() const;

  Draw draw_;
  Duration timeout_;
  bool is_ordered_;
  bool has_named_ = false;
  std::vector<Session> sessions_;
  std::size_t in_use_ = 1;
  OutcomeSizes outcomes_;
  std::optional<Duration> quickest_;  // Of the current node's answers to appends.
};

}  // namespace synod::client_detail
