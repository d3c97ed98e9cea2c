#include "store/keys/frozen_keys.hpp"

#include <stdexcept>

namespace store {
namespace {

SavedKey saved_form(const Record& record) {
  const bool is_large = record.large() != nullptr;
  return {.form = is_large ? SavedKey::Form::kLarge : SavedKey::Form::kSmall,
          .type = record.type(),
          .packed = is_large ? "" : record.bytes(),
          .key = record.name(),
          .expires = record.expires(),
          .written = record.written()};
}

}  // namespace

void SavedKey::write(synod::ByteWriter out) const {
  out.u8(static_cast<std::uint8_t>(form));
  out.u8(static_cast<std::uint8_t>(type));
  out.text(packed);
  out.text(key);
  out.varint(static_cast<std::uint64_t>(expires) + 1);
  out.varint(written);
}

SavedKey SavedKey::read(synod::ByteReader& in) {
  const SavedKey saved{Form{in.u8()},
                       Type{in.u8()},
                       in.text(in.left()),
                       in.text(in.left()),
                       static_cast<Time>(in.varint() - 1),
                       in.varint()};
  const bool is_known_type = static_cast<std::size_t>(saved.type) < std::variant_size_v<Value>;
  if (!in.ok() || saved.form > Form::kDatabase || !is_known_type)
    throw std::runtime_error("a key of the snapshot is damaged");
  return saved;
}

void FrozenKeys::preserve(const Record& record) {
  const bool is_ahead = !last_.has_value() || ByHash()(*last_, record);
  if (is_ahead && record.written() <= frozen_at_) preserved_.insert(record.copy_as(record.key()));
}

std::optional<Piece> FrozenKeys::next_piece() {
  synod::Bytes piece;
  if (!parts_) add_records(piece);
  if (parts_) add_part(piece);
  if (piece.empty()) return std::nullopt;
  return Piece(as_text(piece));
}

// Merges the unchanged records with the preserved ones. Stops at a large value.
void FrozenKeys::add_records(synod::Bytes& piece) {
  auto live = last_.has_value() ? live_->upper_bound(*last_) : live_->begin();
  auto old = preserved_.begin();
  const Record* record = nullptr;
  for (auto heads = live, texts = live; piece.size() < piece_bytes_ && !parts_;) {
    // The records are scattered in memory. These run ahead of the walk.
    for (int steps = record == nullptr ? 16 : 1; steps > 0 && heads != live_->end(); --steps)
      (heads++)->prefetch();
    for (int steps = record == nullptr ? 4 : 1; steps > 0 && texts != live_->end(); --steps)
      (texts++)->prefetch_text();
    const auto is_live_next = [&] {
      return live != live_->end() && (old == preserved_.end() || ByHash()(*live, *old));
    };
    while (is_live_next() && live->written() > frozen_at_) ++live;
    if (live == live_->end() && old == preserved_.end()) break;
    record = is_live_next() ? &*live : &*old++;
    if (live != live_->end() && !ByHash()(*record, *live)) ++live;
    if (record->large() != nullptr) {
      parts_ = packer_of(*record->large());
    } else {
      saved_form(*record).write(synod::ByteWriter(piece));
    }
  }
  if (record != nullptr) last_ = record->copy_as(record->key());
  preserved_.erase(preserved_.begin(), old);
}

void FrozenKeys::add_part(synod::Bytes& piece) {
  const std::string packed = parts_(piece_bytes_);
  if (packed.empty()) parts_ = nullptr;
  const SavedKey saved =
      parts_ ? SavedKey{SavedKey::Form::kPart, last_->type(), packed} : saved_form(*last_);
  saved.write(synod::ByteWriter(piece));
}

}  // namespace store
