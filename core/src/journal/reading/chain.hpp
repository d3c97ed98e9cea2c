// Where the batches of a journal lie, without their records.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "journal/format.hpp"

namespace synod::journal_format {

// Batches that follow each other in one segment.
struct Stretch {
  std::uint64_t segment = 0;
  std::uint64_t offset = 0;
  std::uint64_t first = 0;
  std::uint64_t last = 0;
  std::uint32_t checksum = 0;  // Of the last one.
};

// The numbers of the stretches ascend, and only a hole leaves some out. The chain keeps eight bytes
// for each batch after the last hole, because a later segment may continue after any of them.
class Chain {
 public:
  [[nodiscard]] bool empty() const { return links_.empty(); }
  // The batches whose checksums the chain knows; the first may be the last one of a hole.
  [[nodiscard]] std::uint64_t known_from() const { return known_from_; }
  [[nodiscard]] std::uint64_t last() const { return empty() ? 0 : known_from_ + links_.size() - 1; }
  [[nodiscard]] std::optional<std::uint32_t> checksum_of(std::uint64_t number) const;
  // Whether `header` follows from a batch of the chain, not necessarily the last.
  [[nodiscard]] bool is_followed_by(const BatchHeader& header) const;
  // Whether `header` is that of another writing of one of the chain's batches.
  [[nodiscard]] bool is_repeated_by(const BatchHeader& header) const;

  [[nodiscard]] const std::vector<Stretch>& stretches() const { return stretches_; }
  // The first batch, and all checkpoints.
  [[nodiscard]] const std::vector<BatchHeader>& beginnings() const { return beginnings_; }
  // For each hole, the number of the batch after it.
  [[nodiscard]] const std::vector<std::uint64_t>& holes() const { return holes_; }

  // Requires: the chain is empty, or `header` follows from its last batch.
  void append(const BatchHeader& header);
  // Makes the batch with this checksum the last one, although its records are lost.
  // Requires: number >= last().
  void skip_to(std::uint64_t number, std::uint32_t checksum);
  // Requires: the chain knows the checksum of `number`.
  void cut_after(std::uint64_t number);
  // Requires: `first` is one of beginnings().
  void begin_at(BatchHeader first);

 private:
  struct Link {
    std::uint32_t checksum = 0;
    std::uint32_t content = 0;  // Equal for two writings of one batch.
  };

  std::uint64_t known_from_ = 1;
  std::vector<Link> links_;
  std::vector<Stretch> stretches_;
  std::vector<BatchHeader> beginnings_;
  std::vector<std::uint64_t> holes_;
};

}  // namespace synod::journal_format
