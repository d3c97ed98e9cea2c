#include "groups/recovery/copy_lender.hpp"

#include <algorithm>
#include <chrono>

#include <synod/wire.hpp>

namespace synod::groups {
namespace {

// Further borrowers wait.
constexpr std::size_t kLoansMax = 32;
constexpr Duration kLenderLooksEvery = std::chrono::milliseconds(10);

Payload bytes_of_records(const std::vector<Record>& records) {
  Bytes bytes;
  ByteWriter out(bytes);
  for (const Record& record : records) encode_record(record, out);
  return Payload::of(std::move(bytes));
}

}  // namespace

template <class Result, class Work>
Reply<Result> CopyLender::back_to(const LoanPtr& loan, Work work) {
  return parts_.back<Result>(weak_from_this(), [weak = std::weak_ptr(loan), stage = loan->stage,
                                                work = std::move(work)](const Result& result) {
    const LoanPtr alive = weak.lock();
    if (alive != nullptr && alive->stage == stage) work(alive, result);
  });
}

void CopyLender::on(NodeId borrower, const CopyRequest& request) {
  const Timestamp now = parts_.shared().now();
  const std::pair key(borrower, request.nonce);
  if (!loans_.contains(key)) {
    if (loans_.size() >= kLoansMax) return parts_.send(borrower, CopyDelay{request.nonce});
    begin(loans_[key] = std::make_shared<Loan>(Loan{borrower, request, now, now}));
  }
  Loan& loan = *loans_.at(key);
  loan.request.offset = request.offset;
  loan.asked_at = now;
  answer(loan);
}

void CopyLender::begin(const LoanPtr& loan) {
  const auto on_read = [this](const LoanPtr& alive, const absl::StatusOr<const Catalog*>& catalog) {
    if (!catalog.ok()) return finish(*alive, {CopyState::kStuck});
    alive->stage = Stage::kAwaitsNode;
    await_node(alive);
  };
  parts_.shared().read(back_to<absl::StatusOr<const Catalog*>>(loan, on_read));
  watch(loan);
}

void CopyLender::watch(const LoanPtr& loan) {
  const MachineShared& shared = parts_.shared();
  if (shared.now().since(loan->asked_at) > shared.options.tuning.append_timeout) {
    loans_.erase({loan->borrower, loan->request.nonce});
    return;
  }
  if (loan->stage == Stage::kAwaitsNode) await_node(loan);
  // A node that hangs never answers, but its records are there.
  if (loan->stage == Stage::kAsksNode && !loan->node->stall().empty()) finish_from_storage(*loan);
  parts_.after(kLenderLooksEvery, weak_from_this(), [this, weak = std::weak_ptr(loan)] {
    if (const LoanPtr alive = weak.lock()) watch(alive);
  });
}

void CopyLender::await_node(const LoanPtr& loan) {
  const MachineShared& shared = parts_.shared();
  const GroupId group = loan->request.group;
  const GroupRecord* const record =
      shared.catalog() != nullptr ? shared.catalog()->find(group) : nullptr;
  const LocalGroup* const local = parts_.machine.hurry(group);
  if (record != nullptr && local == nullptr) return finish(*loan, {CopyState::kMissing});
  if (record != nullptr && loan->request.portion == CopyPortion::kLastRecords) {
    const bool has_stopped = record->annex.is_suspended && local->phase() == GroupPhase::kSuspended;
    if (has_stopped) return finish_from_storage(*loan);
  } else if (record != nullptr && !parts_.machine.is_leaving(group)) {
    if (local->has_started()) return ask_node(loan, local->node());
    if (local->has_failed()) return finish_from_storage(*loan);
  }
  if (shared.now().since(loan->begun_at) > shared.options.tuning.append_timeout) {
    finish(*loan, {CopyState::kStuck});
  }
}

void CopyLender::ask_node(const LoanPtr& loan, const GroupNodePtr& node) {
  loan->stage = Stage::kAsksNode;
  loan->node = node;
  if (loan->request.portion == CopyPortion::kRecords) {
    return node->status(
        back_to<NodeStatus>(loan, [this](const LoanPtr& alive, const NodeStatus& status) {
          finish_from_storage(*alive, status.applied);
        }));
  }
  const auto on_copied = [this](const LoanPtr& alive, const absl::StatusOr<SnapshotPtr>& copied) {
    if (!copied.ok()) return finish_from_storage(*alive);
    const SnapshotPtr& snapshot = *copied;
    finish(*alive, {CopyState::kStored, snapshot->round}, Payload(snapshot, snapshot->bytes));
  };
  node->copy_snapshot(back_to<absl::StatusOr<SnapshotPtr>>(loan, on_copied));
}

void CopyLender::finish_from_storage(Loan& loan, RoundNum applied) {
  const GroupId group = loan.request.group;
  if (parts_.process.has_violation(group)) return finish(loan, {CopyState::kViolated});
  if (loan.request.portion == CopyPortion::kSnapshot) return finish(loan, {CopyState::kMissing});
  const std::optional<StoredRecords> stored = parts_.process.records_of(group);
  if (!stored.has_value()) return finish(loan, {CopyState::kMissing});
  finish(loan, {CopyState::kStored, stored->snapshot, stored->has_holes, applied},
         bytes_of_records(stored->records));
}

void CopyLender::finish(Loan& loan, const CopyHead& head, Payload bytes) {
  loan.stage = Stage::kReady;
  loan.node = nullptr;
  loan.edition = parts_.process.random();
  loan.head = head;
  loan.bytes = std::move(bytes);
  answer(loan);
}

void CopyLender::answer(const Loan& loan) const {
  const std::uint64_t nonce = loan.request.nonce;
  if (loan.stage != Stage::kReady) return parts_.send(loan.borrower, CopyDelay{nonce});
  const std::uint64_t size = loan.bytes.size();
  const std::uint64_t offset = std::min(loan.request.offset, size);
  const std::uint64_t length =
      std::min<std::uint64_t>(size - offset, parts_.shared().options.limits.snapshot_chunk_bytes);
  parts_.send(loan.borrower, CopyPiece{nonce, loan.edition, loan.head, size, offset,
                                       loan.bytes.slice(offset, length)});
}

}  // namespace synod::groups
