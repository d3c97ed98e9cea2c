#include "groups/backup/storage_filler.hpp"

#include <utility>

namespace synod::groups {

StorageFiller::StorageFiller(Environment& environment, GroupId group,
                             protocol::Salvage::Memory memory)
    : environment_(environment),
      group_(group),
      snapshot_(std::move(memory.snapshot)),
      batch_{std::move(memory.records), snapshot_ != nullptr,
             snapshot_ != nullptr ? snapshot_->round : RoundNum()} {}

Reply<absl::Status> StorageFiller::then(void (StorageFiller::*method)()) {
  return back_at_machine<absl::Status>(environment_, weak_from_this(),
                                       [this, method](const absl::Status& status) {
                                         status.ok() ? (this->*method)() : end(status);
                                       });
}

void StorageFiller::fill(absl::StatusOr<std::unique_ptr<Storage>> storage,
                         Reply<absl::Status> done) {
  done_ = std::move(done);
  if (!storage.ok()) return end(storage.status());
  storage_ = *std::move(storage);
  environment_.begin_filling(group_);
  storage_->load_in_parts(
      [next = then(&StorageFiller::write_records)](const absl::StatusOr<Loaded>& loaded) mutable {
        next(loaded.status());
      });
}

void StorageFiller::write_records() {
  if (storage_->write(batch_, then(&StorageFiller::save_snapshot)) == WriteStart::kWritten) {
    save_snapshot();
  }
}

void StorageFiller::save_snapshot() {
  if (snapshot_ == nullptr) return succeed();
  storage_->save(as_part(snapshot_), then(&StorageFiller::succeed));
}

void StorageFiller::end(const absl::Status& status) {
  close();
  std::exchange(done_, nullptr)(status);
}

void StorageFiller::close() {
  if (std::exchange(storage_, nullptr) != nullptr) environment_.end_filling(group_);
}

}  // namespace synod::groups
