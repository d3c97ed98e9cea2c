#include <synod/memory_storage.hpp>

#include <utility>

namespace synod {

void MemoryStorage::load(LoadDone done) {
  runtime_.post([done = std::move(done)]() mutable { done(Loaded{}); });
}

WriteStart MemoryStorage::write(const WriteBatch& /*batch*/, WriteDone /*done*/) {
  return WriteStart::kWritten;
}

void MemoryStorage::save(const SnapshotPart& part, WriteDone done) {
  snapshots_.save(part);
  runtime_.post([done = std::move(done)]() mutable { done(absl::OkStatus()); });
}

void MemoryStorage::read(const SnapshotRange& range, SnapshotReadDone done) {
  runtime_.post([done = std::move(done), bytes = snapshots_.read(range)]() mutable {
    bytes.has_value() ? done(*bytes) : done(absl::NotFoundError("the snapshot is gone"));
  });
}

}  // namespace synod
