#include "protocol/snapshots/snapshot_stream.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/state_store.hpp>

namespace synod::protocol {

bool SnapshotStream::begin(const SnapshotHead& head, StateMachine& state, std::uint64_t name) {
  Bytes bytes;
  add_section(bytes, encode_head(head));
  if (!add_section(bytes, [&state](Bytes& out) { return state.save(out); })) return false;
  round_ = head.round;
  name_ = name;
  pieces_ = state.freeze();
  kept_at_begin_ = state.state_store()->progress().bytes_kept_for_views;
  add(std::move(bytes));
  return true;
}

void SnapshotStream::add(Bytes bytes) {
  if (bytes.empty()) return;
  end_ += bytes.size();
  checksum_.add(bytes);
  parts_.push_back(Payload::of(std::move(bytes)));
}

bool SnapshotStream::fill(std::uint64_t bytes, const Shared& shared) {
  using Next = FrozenState::Next;
  Next next = Next::kPiece;
  const auto save = [&](Bytes& out) { return (next = pieces_->save_piece(out)) == Next::kPiece; };
  const std::uint64_t end_before = end_;
  while (pieces_ != nullptr && next == Next::kPiece && end_ - first_ < bytes) {
    Bytes part;
    while (part.size() < shared.options.limits.snapshot_chunk_bytes && add_section(part, save)) {
    }
    add(std::move(part));
  }
  if (next == Next::kEnd) {
    pieces_.reset();
    Bytes end;
    ByteWriter(end).u64(kEndOfStream);
    RunningFingerprint sealed = checksum_;
    sealed.add(end);
    ByteWriter(end).u64(sealed.value());
    add(std::move(end));
  }
  const bool waits = next == Next::kLater && end_ == end_before;
  waits_since_ = waits ? std::optional(waits_since_.value_or(shared.now)) : std::nullopt;
  return next != Next::kFailed && !(waits && shared.hangs(*waits_since_));
}

void SnapshotStream::drop_before(std::uint64_t offset) {
  while (!parts_.empty() && first_ < offset) {
    Payload& front = parts_.front();
    const auto size = std::min<std::uint64_t>(front.size(), offset - first_);
    first_ += size;
    front = front.slice(size, front.size() - size);
    if (front.size() == 0) parts_.pop_front();
  }
}

std::vector<Payload> SnapshotStream::chunks_from(std::uint64_t offset, std::uint64_t count_max,
                                                 std::uint64_t chunk_bytes,
                                                 std::uint64_t bytes_max) const {
  std::vector<Payload> chunks;
  std::uint64_t at = offset - first_;
  for (auto part = parts_.begin(); part != parts_.end(); at -= (part++)->size()) {
    while (at < part->size()) {
      if (chunks.size() == count_max || bytes_max == 0) return chunks;
      const auto size = std::min<std::uint64_t>({part->size() - at, chunk_bytes, bytes_max});
      chunks.push_back(part->slice(at, size));
      at += size;
      bytes_max -= size;
    }
  }
  return chunks;
}

std::vector<Payload> StreamSections::add(std::span<const std::byte> bytes) {
  std::vector<Payload> sections;
  while (verdict_ == Verdict::kGoesOn && (!bytes.empty() || size_ == 0)) {
    const auto taken = bytes.first(std::min<std::uint64_t>(bytes.size(), size_ - buffer_.size()));
    ByteWriter(buffer_).raw(taken);
    bytes = bytes.subspan(taken.size());
    if (buffer_.size() == size_) end_item(sections);
  }
  if (!bytes.empty()) verdict_ = Verdict::kDamaged;
  return sections;
}

void StreamSections::end_item(std::vector<Payload>& sections) {
  // The length is only what the sender claims.
  constexpr std::uint64_t kReservedMax = 2U << 20;
  Bytes item = std::exchange(buffer_, {});
  if (item_ == Item::kSeal) {
    verdict_ = ByteReader(item).u64() == checksum_.value() ? Verdict::kSound : Verdict::kDamaged;
    return;
  }
  checksum_.add(item);
  size_ = sizeof(std::uint64_t);
  if (std::exchange(item_, Item::kLength) == Item::kSection) {
    return sections.push_back(Payload::of(std::move(item)));
  }
  const std::uint64_t length = ByteReader(item).u64();
  item_ = length == kEndOfStream ? Item::kSeal : Item::kSection;
  if (item_ == Item::kSection) size_ = length;
  buffer_.reserve(std::min(size_, kReservedMax));
}

}  // namespace synod::protocol
