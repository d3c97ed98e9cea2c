// Hands this machine's copies to the recoveries that ask for them, also to its own.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <utility>

#include "groups/recovery/recovery_parts.hpp"

namespace synod::groups {

// It prepares a portion once, as a *loan*, and answers each request with one piece of it. A loan
// ends when the borrower releases it or falls silent. Lending changes no copy.
//
// Invariant: it prepares the last records only while the catalog, as of a read after the request,
// says that the group is suspended, and the node has stopped. So the copy casts no later vote, not
// even after a restart, unless the suspension ends.
class CopyLender final : public std::enable_shared_from_this<CopyLender> {
 public:
  explicit CopyLender(RecoveryParts parts) : parts_(std::move(parts)) {}

  void on(NodeId borrower, const CopyRequest& request);
  void on(NodeId borrower, const CopyRelease& release) { loans_.erase({borrower, release.nonce}); }

 private:
  enum class Stage : std::uint8_t { kReadsCatalog, kAwaitsNode, kAsksNode, kReady };
  struct Loan {
    NodeId borrower;
    CopyRequest request;  // The last one.
    Timestamp begun_at;
    Timestamp asked_at;
    Stage stage = Stage::kReadsCatalog;
    GroupNodePtr node = nullptr;  // In kAsksNode.
    // These are set in kReady.
    std::uint64_t edition = 0;
    CopyHead head = {};
    Payload bytes = {};
  };
  using LoanPtr = std::shared_ptr<Loan>;

  // A completion that calls `work(loan, result)`, unless the loan has ended or is at another stage.
  template <class Result, class Work>
  [[nodiscard]] Reply<Result> back_to(const LoanPtr& loan, Work work);
  void begin(const LoanPtr& loan);
  // Runs regularly while the loan lasts.
  void watch(const LoanPtr& loan);
  void await_node(const LoanPtr& loan);
  void ask_node(const LoanPtr& loan, const GroupNodePtr& node);
  // Uses no node, so it has no snapshot to give.
  void finish_from_storage(Loan& loan, RoundNum applied = {});
  void finish(Loan& loan, const CopyHead& head, Payload bytes = {});
  void answer(const Loan& loan) const;

  RecoveryParts parts_;
  std::map<std::pair<NodeId, std::uint64_t>, LoanPtr> loans_;  // By borrower and nonce.
};

}  // namespace synod::groups
