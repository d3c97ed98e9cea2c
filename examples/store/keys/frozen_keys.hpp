// The keys as they were at one moment, for a snapshot. Freezing copies nothing: the view walks the
// live tree, and keeps the old form of each record that changes before the walk reaches it.
#pragma once

#include <memory>
#include <optional>
#include <string>

#include <synod/bytes.hpp>

#include "store/keys/record.hpp"

namespace store {

using Records = absl::btree_set<Record, ByHash>;

struct SavedKey {
  // A large value takes several kPart, which have only a type and bytes, and then one kLarge.
  // The keys after a kDatabase belong to the database whose number is in `written`.
  enum class Form : std::uint8_t { kSmall, kPart, kLarge, kDatabase };

  Form form = Form::kSmall;
  Type type = Type::kString;
  Text packed = {};
  Text key = {};
  Time expires = kNoExpiry;
  Change written = 0;

  void write(synod::ByteWriter out) const;
  // Throws std::runtime_error if the bytes are invalid.
  [[nodiscard]] static SavedKey read(synod::ByteReader& in);
};
using Piece = std::string;  // One SavedKey after the other.

class FrozenKeys {
 public:
  FrozenKeys(std::shared_ptr<const Records> live, Change frozen_at, std::size_t piece_bytes)
      : live_(std::move(live)), frozen_at_(frozen_at), piece_bytes_(piece_bytes) {}

  // Call this before `record` changes or is removed.
  void preserve(const Record& record);
  // The pieces do not depend on what has changed since the freeze.
  [[nodiscard]] std::optional<Piece> next_piece();

 private:
  void add_records(synod::Bytes& piece);
  void add_part(synod::Bytes& piece);

  std::shared_ptr<const Records> live_;
  Change frozen_at_;
  std::size_t piece_bytes_;
  Records preserved_;           // All of them come after `last_`.
  std::optional<Record> last_;  // The record that the walk has reached.
  Packer parts_;                // Set while the large value of `last_` is being saved.
};

}  // namespace store
