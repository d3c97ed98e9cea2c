// Checks one file of a running journal, part by part, against what the journal knows of it.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "journal/format.hpp"

namespace synod::journal_format {

// A place in the chain: a batch, and the checksum of its header.
struct ChainLink {
  std::uint64_t batch = 0;
  std::uint32_t checksum = 0;
  friend bool operator==(const ChainLink&, const ChainLink&) = default;
};

// Gets the bytes of a file in order, and keeps no more than its headers.
class FileCheck {
 public:
  virtual ~FileCheck() = default;
  // Returns the damage, or an empty string. `is_end`: the file has no more bytes. Requires:
  // !is_done(), and no call has returned damage.
  [[nodiscard]] virtual std::string add(std::span<const std::byte> bytes, bool is_end) = 0;
  // All that a start needs of the file is sound.
  [[nodiscard]] virtual bool is_done() const = 0;
};

// Follows the batches of a segment up to `last`. What lies behind that one may be a torn write, a
// batch that a start has replaced, or a write that is under way.
class SegmentCheck final : public FileCheck {
 public:
  SegmentCheck(Owner owner, Incarnation memory, std::uint64_t sequence, ChainLink last)
      : owner_(owner), memory_(memory), sequence_(sequence), last_(last) {}

  [[nodiscard]] std::string add(std::span<const std::byte> bytes, bool is_end) override;
  [[nodiscard]] bool is_done() const override { return next_ == Part::kNothing; }
  // Where the segment before this one must end. Requires: is_done().
  [[nodiscard]] ChainLink before_first() const { return before_first_; }

 private:
  enum class Part : std::uint8_t {
    kSegmentHeader,
    kBatchHeader,
    kStamp,
    kBody,
    kPadding,
    kNothing
  };

  // Each of these judges a whole part, and moves on to the next.
  [[nodiscard]] std::string end_part();
  [[nodiscard]] std::string end_segment_header();
  [[nodiscard]] std::string end_batch_header();
  [[nodiscard]] std::string go_on_in_body();
  [[nodiscard]] std::string reach(ChainLink link);
  void expect(Part part, std::uint64_t bytes);

  Owner owner_;
  Incarnation memory_;
  std::uint64_t sequence_;
  ChainLink last_;
  ChainLink before_first_;
  ChainLink reached_;
  BatchHeader batch_;
  Part next_ = Part::kSegmentHeader;
  std::uint64_t part_begin_ = 0;
  std::uint64_t part_end_ = kSegmentHeaderBytes;
  std::uint64_t offset_ = 0;
  Bytes kept_;  // Of this part, unless it is a body.
  std::uint64_t body_end_ = 0;
  std::uint32_t body_checksum_ = 0;
};

// Compares a whole snapshot with its header.
class SnapshotCheck final : public FileCheck {
 public:
  SnapshotCheck(Owner owner, Incarnation memory, RoundNum round)
      : found_{.owner = owner, .round = round, .memory = memory} {}

  [[nodiscard]] std::string add(std::span<const std::byte> bytes, bool is_end) override;
  [[nodiscard]] bool is_done() const override { return is_done_; }

 private:
  Bytes header_;
  SnapshotHeader found_;
  bool is_done_ = false;
};

// Demands that no slot of the mark is bad, and that one of them names `batch` or a later one, with
// its summary. It needs the file in one part.
class MarkCheck final : public FileCheck {
 public:
  MarkCheck(Owner owner, Incarnation memory, std::uint64_t batch)
      : owner_(owner), memory_(memory), batch_(batch) {}

  [[nodiscard]] std::string add(std::span<const std::byte> bytes, bool is_end) override;
  [[nodiscard]] bool is_done() const override { return is_done_; }

 private:
  Owner owner_;
  Incarnation memory_;
  std::uint64_t batch_;
  bool is_done_ = false;
};

}  // namespace synod::journal_format
