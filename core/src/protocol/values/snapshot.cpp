#include <synod/snapshot.hpp>

#include <utility>

#include <synod/replica_view.hpp>

namespace synod {

std::string_view to_string(SnapshotWork work) {
  switch (work) {
    case SnapshotWork::kSaving:
      return "saving";
    case SnapshotWork::kFetching:
      return "fetching";
    case SnapshotWork::kLoading:
      return "loading";
    case SnapshotWork::kNone:
      break;
  }
  return "none";
}

SnapshotPart as_part(const SnapshotPtr& snapshot) {
  return {snapshot->round, 0, Payload(snapshot, snapshot->bytes), snapshot->bytes.size(), true};
}

void MemorySnapshots::save(const SnapshotPart& part) {
  unfinished_.resize(part.offset);
  ByteWriter(unfinished_).raw(part.bytes.bytes());
  if (!part.is_last) return;
  newest_ = std::make_shared<Snapshot>(Snapshot{part.round, std::exchange(unfinished_, {})});
}

SnapshotPtr MemorySnapshots::find(RoundNum round) const {
  if (newest_ != nullptr && newest_->round == round) return newest_;
  return held_ != nullptr && held_->round == round ? held_ : nullptr;
}

std::optional<Payload> MemorySnapshots::read(const SnapshotRange& range) const {
  const SnapshotPtr snapshot = find(range.round);
  if (snapshot == nullptr || range.offset + range.size > snapshot->bytes.size())
    return std::nullopt;
  return Payload(snapshot, std::span(snapshot->bytes).subspan(range.offset, range.size));
}

std::optional<SavedSnapshot> MemorySnapshots::saved() const {
  if (newest_ == nullptr) return std::nullopt;
  return SavedSnapshot{newest_->round, newest_->bytes.size()};
}

}  // namespace synod
