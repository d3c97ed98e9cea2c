#include "groups/station/remote_storage.hpp"

#include <utility>

namespace synod::groups {

// What both strands share. The completions that the journal holds must not own it. As a task, it
// takes the end of a write to the node.
struct RemoteStorage::Channel final : NodeTask {
  Channel(Route to, Way back, RemoteStorage* near)
      : NodeTask(std::move(back)), owner(near), route(std::move(to)) {}

  [[nodiscard]] std::shared_ptr<Channel> shared() {
    return std::static_pointer_cast<Channel>(shared_from_this());
  }
  [[nodiscard]] Gauges measure() const {
    if (storage == nullptr) return {};
    return {storage->size(), station->space_left(), storage->is_nearly_full(),
            storage->write_status()};
  }
  void begin_write() {
    if (storage == nullptr)
      return end_write(absl::FailedPreconditionError("the group is not open"));
    storage->keep_free(write.free_bytes_wanted);
    storage->write(std::move(write.encoded),
                   [this](const absl::Status& status) { end_write(status); });
  }
  void end_write(const absl::Status& status) {
    write.status = status;
    write.gauges = measure();
    schedule();
  }
  void run() override {
    if (owner == nullptr) return;
    owner->gauges_ = write.gauges;
    std::exchange(owner->written_, nullptr)(write.status);
  }
  void close() {
    is_closed = true;
    storage.reset();
    station.reset();
  }

  RemoteStorage* owner;  // On the node's strand; null after its end.
  // On the station's strand.
  std::shared_ptr<JournalStation> station;
  std::unique_ptr<shared_format::GroupStorage> storage;
  bool is_closed = false;
  // There is one write at a time, which belongs to the strand that was last posted to. So the posts
  // carry only a pointer.
  struct {
    absl::Status status;
    Gauges gauges;
    std::uint64_t free_bytes_wanted = 0;
    shared_format::EncodedWrite encoded;
  } write;
  const Route route;
};

RemoteStorage::RemoteStorage(Route route, NodeTask::Way to_node)
    : channel_(std::make_shared<Channel>(std::move(route), std::move(to_node), this)),
      inbox_(channel_->route.inbox) {}

RemoteStorage::~RemoteStorage() {
  channel_->owner = nullptr;
  inbox_->put([channel = channel_] { channel->close(); });
}

template <class Work>
void RemoteStorage::tell(Work work) {
  inbox_->put([channel = channel_, work = std::move(work)]() mutable {
    if (channel->storage != nullptr) work(*channel->storage);
  });
}

template <class Result>
auto RemoteStorage::reply_to(absl::AnyInvocable<void(Result)> done) {
  return [far = channel_.get(), done = std::move(done)](Result result) mutable {
    far->post([channel = far->shared(), gauges = far->measure(), done = std::move(done),
               kept = std::move(result)]() mutable {
      if (channel->owner == nullptr) return;
      channel->owner->gauges_ = gauges;
      done(std::move(kept));
    });
  };
}

void RemoteStorage::open_and(void (Storage::*load_by)(LoadDone), LoadDone done) {
  JournalStation::OpenDone opened =
      [weak = std::weak_ptr(channel_), load_by, reply = reply_to(std::move(done))](
          absl::StatusOr<std::unique_ptr<shared_format::GroupStorage>> storage) mutable {
        const std::shared_ptr<Channel> channel = weak.lock();
        if (channel == nullptr || channel->is_closed) return;
        if (!storage.ok()) return reply(storage.status());
        channel->storage = *std::move(storage);
        Storage& loading = *channel->storage;
        (loading.*load_by)(std::move(reply));
      };
  inbox_->put([channel = channel_, opened = std::move(opened)]() mutable {
    const Route& route = channel->route;
    channel->station = route.station.lock();
    if (channel->station == nullptr) {
      return opened(absl::UnavailableError("the shared journal is closed"));
    }
    channel->station->open(route.group, route.is_founded, std::move(opened));
  });
}

void RemoteStorage::read_records(RecordPartDone done) {
  tell([reply = reply_to(std::move(done))](Storage& storage) mutable {
    storage.read_records(std::move(reply));
  });
}

// The records are encoded here, because all groups share the station's strand.
WriteStart RemoteStorage::write(const WriteBatch& batch, WriteDone done) {
  written_ = std::move(done);
  channel_->write.encoded = shared_format::EncodedWrite(batch);
  channel_->write.free_bytes_wanted = free_bytes_wanted_;
  inbox_->put([channel = channel_] { channel->begin_write(); });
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

void RemoteStorage::keep_violation(const std::string& text) {
  tell([text](Storage& storage) { storage.keep_violation(text); });
}

}  // namespace synod::groups
