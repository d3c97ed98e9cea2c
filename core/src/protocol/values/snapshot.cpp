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
  kept_[part.round] = newest_;
  forget_replaced();
}

void MemorySnapshots::hold(const std::set<RoundNum>& rounds) {
  held_ = rounds;
  forget_replaced();
}

void MemorySnapshots::forget_replaced() {
  std::erase_if(kept_, [this](const auto& each) {
    return each.second != newest_ && !held_.contains(each.first);
  });
}

std::optional<Payload> MemorySnapshots::read(const SnapshotRange& range) const {
  const SnapshotPtr snapshot = kept_.contains(range.round) ? kept_.at(range.round) : nullptr;
  if (snapshot == nullptr || range.offset + range.size > snapshot->bytes.size())
    return std::nullopt;
  return Payload(snapshot, std::span(snapshot->bytes).subspan(range.offset, range.size));
}

std::optional<SavedSnapshot> MemorySnapshots::saved() const {
  if (newest_ == nullptr) return std::nullopt;
  return SavedSnapshot{newest_->round, newest_->bytes.size()};
}

}  // namespace synod
