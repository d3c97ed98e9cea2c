// What a node must still know if any of its batches are lost (ADR 49).
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>
#include <optional>
#include <span>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/record.hpp>

namespace synod::journal_format {

// Sums up all batches of a memory so far. It is unknown until it has seen batch 1 or a checkpoint.
//
// Only the SkipRecord has no bound, because it lists every void round. Where it does not fit, the
// encoded summary is *abridged*: it holds that record's checksum and its newest part. Each such
// record repeats the void rounds of the one before, so the batches that are left supply the rest.
class Summary {
 public:
  // An abridged summary holds so many of the highest void rounds.
  static constexpr std::size_t kAbridgedVoids = 16;
  // No summary needs more bytes than this if it may be abridged.
  static constexpr std::size_t kBytesMin = 128;

  // Unknown if `bytes` are empty or malformed.
  [[nodiscard]] static Summary decode(std::span<const std::byte> bytes);
  // Empty unless it is whole. Requires: `bytes_max` is at least kBytesMin.
  [[nodiscard]] Bytes encode(std::size_t bytes_max = std::numeric_limits<std::size_t>::max()) const;

  // `checkpoint` is the round of the snapshot, if the batch is a checkpoint.
  void add(std::uint64_t batch, std::optional<RoundNum> checkpoint,
           std::span<const Record> records);
  // As if the batches of `later` were added.
  void add(const Summary& later);
  // Makes an abridged summary whole, if these records of a batch that it covers have what it lacks.
  void complete_from(std::span<const Record> records);

  [[nodiscard]] bool is_known() const { return is_known_; }
  [[nodiscard]] bool is_whole() const { return is_known_ && !abridged_.has_value(); }
  // No record concerns a higher round.
  [[nodiscard]] RoundNum last_round() const { return last_round_; }
  // Replayed last, they restore everything but the genesis and the entries. Requires: it is not
  // abridged.
  [[nodiscard]] std::vector<Record> records() const;

 private:
  struct Abridged {
    std::uint32_t checksum = 0;  // Of the whole record.
    SkipRecord part;
  };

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
  void note(const SkipRecord& skips);

  void reach(RoundNum round);
  void keep_latest(const Record& record);

  bool is_known_ = false;
  RoundNum last_round_;
  CoordNum promised_;
  std::vector<Record> latest_;        // In their order: a successor ends an earlier admission.
  std::optional<Abridged> abridged_;  // While it is set, `latest_` has no SkipRecord.
};

}  // namespace synod::journal_format
