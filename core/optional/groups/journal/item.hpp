// The unit of a shared journal: one fact about one group, or the journal's header.
// docs/formats/shared-journal.md shows the bytes.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <vector>

#include <synod/bytes.hpp>
#include <synod/record.hpp>
#include <synod/storage.hpp>
#include <synod/types.hpp>

#include "base/blank_payload.hpp"
#include "groups/journal/group_facts.hpp"

namespace synod::groups::shared_format {

enum class ItemKind : std::uint8_t {
  kHeader,
  kCreation,
  kReplacement,  // The creation of a group whose earlier memory may be lost.
  kWrite,
  kCheckpoint,
  kSnapshot,
  kRemoval,
};

struct ItemLabel {
  ItemKind kind = ItemKind::kHeader;
  std::uint64_t group = 0;
  // Rises through the whole journal. A copy keeps it, so it orders items wherever they lie.
  std::uint64_t number = 0;
  std::uint64_t index = 0;  // Counts the writes and checkpoints of one group, from 1.
  RoundNum round = {};      // Of a checkpoint or a snapshot.
};

struct Item : ItemLabel {
  Payload bytes;  // The label, then the body.
  std::uint64_t body_at = 0;
  std::uint64_t epoch = 0;  // In which it was written. It is not among the bytes.

  [[nodiscard]] bool is_write() const {
    return kind == ItemKind::kWrite || kind == ItemKind::kCheckpoint;
  }
  // It stands for a write that lay in a hole. Only a start has such items, until it has mended
  // them.
  [[nodiscard]] bool is_lost() const { return bytes.size() == 0; }
  [[nodiscard]] Payload body() const { return bytes.slice(body_at, bytes.size() - body_at); }
  // About what it takes in a batch.
  [[nodiscard]] std::uint64_t cost() const { return bytes.size() + 16; }
  // About what it takes in memory, with its place in a vector and its allocation.
  [[nodiscard]] std::uint64_t memory() const { return bytes.size() + 160; }
};

// What holds for all groups. The last one in the log counts.
struct JournalHeader {
  std::uint64_t epoch = 0;   // Counts the compactions that have begun.
  std::uint64_t copied = 0;  // Every live item lies in this epoch, or in a later one.
  // The last starts that found the journal not fresh, and not closed, as numbers of items.
  std::uint64_t doubted_at = 0;
  std::uint64_t crashed_at = 0;
  bool has_lost_groups = false;
  friend bool operator==(const JournalHeader&, const JournalHeader&) = default;
};

// A group's write before it has a label. Any thread can make it. It has no copies, because
// make_item() writes the label into its bytes.
struct EncodedWrite {
  EncodedWrite() = default;
  explicit EncodedWrite(const WriteBatch& batch);
  EncodedWrite(EncodedWrite&&) noexcept = default;
  EncodedWrite& operator=(EncodedWrite&&) noexcept = default;

  BlankPayload bytes;  // Room for the longest label, then the records.
  bool has_identity = false;
  std::optional<RoundNum> checkpoint;
  GroupFacts facts;
};

[[nodiscard]] Item make_item(const ItemLabel& label, std::span<const std::byte> body = {});
[[nodiscard]] Item make_item(const ItemLabel& label, EncodedWrite write);
[[nodiscard]] Item make_item(std::uint64_t number, const JournalHeader& header);

// These three return nothing, or false, if the bytes have another format.
[[nodiscard]] std::optional<Item> parse_item(Payload bytes);
[[nodiscard]] std::optional<JournalHeader> header_in(const Item& item);
[[nodiscard]] bool append_records(const Item& item, std::vector<Record>& records);

}  // namespace synod::groups::shared_format
