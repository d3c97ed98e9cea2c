// Finds the batches of a journal of Synod 0.1 that follow from each other, by that release's rules.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include <synod/record.hpp>

#include "journal/format.hpp"

namespace synod::migrate {

struct OldBatch {
  journal_format::BatchHeader header;
  std::vector<Record> records;
};

// The caller adds the sound batches by ascending segment and offset. If the chain lacks a batch
// that was proven durable, acknowledged records may be lost. Otherwise anything bad behind it is a
// torn write.
class OldChain {
 public:
  // A mark, or a later header, shows that this batch was durable.
  void prove(std::uint64_t number, std::uint32_t checksum);
  // Prepares the chain for the first batch of a segment. Returns why that has no place in it, or
  // an empty text: then the caller must append it.
  [[nodiscard]] std::string begin_segment(const journal_format::SegmentHeader& segment,
                                          const OldBatch& first);
  [[nodiscard]] bool is_followed_by(const journal_format::BatchHeader& header) const;
  void append(OldBatch batch) { batches_.push_back(std::move(batch)); }

  [[nodiscard]] bool lacks_a_durable_batch() const;
  [[nodiscard]] Incarnation incarnation() const;  // 0 if the chain is empty.
  [[nodiscard]] std::vector<OldBatch>& batches() { return batches_; }

 private:
  using Proof = std::pair<std::uint64_t, std::uint32_t>;  // A batch's number and checksum.

  // Null if the chain has no such batch.
  [[nodiscard]] const journal_format::BatchHeader* find(std::uint64_t number) const;
  void note_rewriting(const journal_format::BatchHeader& again);

  std::vector<OldBatch> batches_;
  std::vector<Proof> proofs_;
  std::vector<Proof> rewritten_;  // Earlier copies of batches of the chain.
};

}  // namespace synod::migrate
