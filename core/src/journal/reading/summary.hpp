// What a node must still know if any of its batches are lost (ADR 49).
#pragma once

#include <cstddef>
#include <optional>
#include <span>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/record.hpp>

namespace synod::journal_format {

// Sums up all batches of a memory so far. It is unknown until it has seen batch 1 or a checkpoint.
class Summary {
 public:
  // Unknown if `bytes` are empty or malformed.
  [[nodiscard]] static Summary decode(std::span<const std::byte> bytes);
  // Empty if it is unknown.
  [[nodiscard]] Bytes encode() const;

  // `checkpoint` is the round of the snapshot, if the batch is a checkpoint.
  void add(std::uint64_t batch, std::optional<RoundNum> checkpoint,
           std::span<const Record> records);
  // As if the batches of `later` were added.
  void add(const Summary& later);

  [[nodiscard]] bool is_known() const { return is_known_; }
  // No record concerns a higher round.
  [[nodiscard]] RoundNum last_round() const { return last_round_; }
  // Replayed last, they restore everything but the genesis and the entries.
  [[nodiscard]] std::vector<Record> records() const;

 private:
  // One overload for each kind of record, so that the summary cannot miss a kind.
  void note(const IdentityRecord& /*identity*/) {}  // Every header has it.
  void note(const GenesisRecord& /*genesis*/) {}    // A journal that has lost it is damaged,
  void note(const GenesisVoteRecord& /*vote*/) {}   // and one that has it needs no vote.
  void note(const PromiseRecord& promise);
  void note(const AcceptedRecord& accepted);
  void note(const CommittedRecord& committed) { reach(committed.placed.round); }
  void note(const CommitMarkRecord& mark) { reach(mark.round); }
  void note(const AdmissionRecord& admission) { keep_latest(admission); }
  void note(const ReplacementRecord& replacement) { keep_latest(replacement); }
  void note(const LeaseRecord& lease) { keep_latest(lease); }
  void note(const SuccessorRecord& successor) { keep_latest(successor); }
  void note(const PeerVoteRecord& /*vote*/) {}  // Its loss can only silence an alarm.
  void note(const SkipRecord& skips) { keep_latest(skips); }

  void reach(RoundNum round);
  void keep_latest(const Record& record);

  bool is_known_ = false;
  RoundNum last_round_;
  CoordNum promised_;
  std::vector<Record> latest_;  // In their order: a successor ends an earlier admission.
};

}  // namespace synod::journal_format
