#include "groups/remote_storage.hpp"

#include <utility>

#include <synod/detail/bound_handler.hpp>

namespace synod::groups {

RemoteStorage::RemoteStorage(asio::any_io_executor near_strand, asio::any_io_executor far_strand,
                             std::unique_ptr<FarEnd> far)
    : near_strand_(std::move(near_strand)),
      far_strand_(std::move(far_strand)),
      far_(std::move(far)) {}

RemoteStorage::~RemoteStorage() {
  post_to(far_strand_, [far = std::move(far_)] {});
}

template <class Work>
void RemoteStorage::tell(Work work) {
  post_to(far_strand_, [far = far_, work = std::move(work)]() mutable {
    if (Storage* const storage = far->storage()) work(*storage);
  });
}

// The far end owns the completion, so that must not own the far end.
template <class Result>
auto RemoteStorage::reply_to(absl::AnyInvocable<void(Result)> done) {
  return [far = far_.get(), near = near_strand_, weak = std::weak_ptr(gauges_),
          done = std::move(done)](Result result) mutable {
    Gauges now;
    if (Storage* const storage = far->storage()) {
      now = {storage->size(), storage->space_left(), storage->is_nearly_full(),
             storage->write_status()};
    }
    post_to(near, [weak, now, done = std::move(done), kept = std::move(result)]() mutable {
      const std::shared_ptr<Gauges> gauges = weak.lock();
      if (gauges == nullptr) return;
      *gauges = now;
      done(std::move(kept));
    });
  };
}

void RemoteStorage::open_and(void (Storage::*load_by)(LoadDone), LoadDone done) {
  auto opened = [far = far_.get(), load_by,
                 reply = reply_to(std::move(done))](const absl::Status& status) mutable {
    status.ok() ? (far->storage()->*load_by)(std::move(reply)) : reply(status);
  };
  post_to(far_strand_,
          [far = far_, opened = std::move(opened)]() mutable { far->open(std::move(opened)); });
}

void RemoteStorage::read_records(RecordPartDone done) {
  tell([reply = reply_to(std::move(done))](Storage& storage) mutable {
    storage.read_records(std::move(reply));
  });
}

// The node and its batch may be gone before the far strand is done with it.
WriteStart RemoteStorage::write(const WriteBatch& batch, WriteDone done) {
  tell([copy = std::make_shared<const WriteBatch>(batch), wanted = free_bytes_wanted_,
        reply = std::make_shared<WriteDone>(reply_to(std::move(done)))](Storage& storage) {
    storage.keep_free(wanted);
    const auto written = [copy, reply](absl::Status status) { (*reply)(std::move(status)); };
    if (storage.write(*copy, written) == WriteStart::kWritten) written(absl::OkStatus());
  });
  return WriteStart::kPending;
}

void RemoteStorage::save(const SnapshotPart& part, WriteDone done) {
  tell([part, reply = reply_to(std::move(done))](Storage& storage) mutable {
    storage.save(part, std::move(reply));
  });
}

void RemoteStorage::read(const SnapshotRange& range, SnapshotReadDone done) {
  tell([range, reply = reply_to(std::move(done))](Storage& storage) mutable {
    storage.read(range, std::move(reply));
  });
}

void RemoteStorage::hold(const std::set<RoundNum>& rounds) {
  tell([rounds](Storage& storage) { storage.hold(rounds); });
}

void RemoteStorage::mark_durable() {
  post_to(far_strand_, [far = far_] { far->mark_durable(); });
}

void RemoteStorage::keep_violation(const std::string& text) {
  tell([text](Storage& storage) { storage.keep_violation(text); });
}

void RemoteStorage::allow_format(std::uint8_t format) {
  if (std::exchange(format_, format) == format) return;
  tell([format](Storage& storage) { storage.allow_format(format); });
}

}  // namespace synod::groups
