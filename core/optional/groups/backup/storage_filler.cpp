#include "groups/backup/storage_filler.hpp"

#include <utility>

namespace synod::groups {

StorageFiller::StorageFiller(HostParts host, GroupStorages& storages,
                             protocol::Salvage::Memory memory)
    : host_(std::move(host)),
      storages_(storages),
      runtime_(host_.strand),
      snapshot_(std::move(memory.snapshot)),
      batch_{std::move(memory.records), snapshot_ != nullptr,
             snapshot_ != nullptr ? snapshot_->round : RoundNum()} {}

Reply<absl::Status> StorageFiller::then(void (StorageFiller::*method)()) {
  return back_at_host<absl::Status>(host_, weak_from_this(),
                                    [this, method](const absl::Status& status) {
                                      status.ok() ? (this->*method)() : end(status);
                                    });
}

void StorageFiller::fill(GroupId group, Reply<absl::Status> done) {
  done_ = std::move(done);
  const NodeOptions& own = host_.workshop.inherited();
  const HostContext context{host_.strand, runtime_,      own.id, ClusterId::of(own.cluster),
                            own.limits,   own.write_path};
  auto made = storages_.of(group, /*is_founded=*/false)(context);
  if (!made.ok()) return end(made.status());
  storage_ = *std::move(made);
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
  storage_.reset();
  std::exchange(done_, nullptr)(status);
}

}  // namespace synod::groups
