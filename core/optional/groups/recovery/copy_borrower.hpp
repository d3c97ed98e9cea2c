// Fetches portions of copies from the CopyLender of any machine.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <utility>

#include "groups/recovery/recovery_parts.hpp"

namespace synod::groups {

struct FetchedPortion {
  CopyHead head;
  Bytes bytes = {};
};

// A fetch has one piece on its way at a time, so it cannot crowd out the messages of group 0.
class CopyBorrower final : public std::enable_shared_from_this<CopyBorrower> {
 public:
  using Done = Reply<absl::StatusOr<FetchedPortion>>;

  explicit CopyBorrower(RecoveryParts parts) : parts_(std::move(parts)) {}

  // It fails if the lender's node is stuck, or if the lender is silent for an `append_timeout`.
  void fetch(NodeId lender, GroupId group, CopyPortion portion, Done done);
  void on(NodeId lender, const CopyDelay& delay);
  void on(NodeId lender, const CopyPiece& piece);

 private:
  struct Fetch {
    NodeId lender;
    CopyRequest request;
    Done done;
    Timestamp answered_at;  // At first, when it began.
    Timestamp asked_at = {};
    bool was_answered = false;
    std::uint64_t edition = 0;
    Bytes bytes = {};
  };

  // Null if the note is late, or from another machine.
  [[nodiscard]] Fetch* hear(NodeId lender, std::uint64_t nonce);
  void ask(Fetch& fetch);
  void watch(std::uint64_t nonce);
  void end(std::uint64_t nonce, absl::StatusOr<FetchedPortion> result);

  RecoveryParts parts_;
  std::map<std::uint64_t, Fetch> fetches_;  // By nonce.
};

}  // namespace synod::groups
