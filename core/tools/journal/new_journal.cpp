#include "tools/journal/new_journal.hpp"

#include <utility>

#include <synod/hash.hpp>

#include "protocol/snapshots/snapshot_codec.hpp"

namespace {

// Saves a snapshot in parts. The disk writes one part while the caller reads the next.
class NewSnapshotFile {
 public:
  NewSnapshotFile(Disk& disk, synod::Journal& journal, synod::RoundNum round,
                  std::uint64_t size_min)
      : disk_(disk), journal_(journal), round_(round), size_min_(size_min) {}
  ~NewSnapshotFile() { wait().IgnoreError(); }

  absl::Status add(std::span<const std::byte> bytes) {
    checksum_.add(bytes);
    return save(synod::Payload::copy_of(bytes), false);
  }
  // Only now does the file get the name of a snapshot.
  absl::Status seal() {
    synod::Bytes seal;
    synod::ByteWriter(seal).u64(checksum_.value());
    const absl::Status status = save(synod::Payload::of(std::move(seal)), true);
    return status.ok() ? wait() : status;
  }

 private:
  absl::Status save(synod::Payload bytes, bool is_last) {
    if (!wait().ok()) return status_;
    const std::uint64_t offset = std::exchange(size_, size_ + bytes.size());
    is_saving_ = true;
    journal_.save({round_, offset, std::move(bytes), size_min_, is_last},
                  [this](const absl::Status& status) { on_saved_(status); });
    return absl::OkStatus();
  }
  absl::Status wait() {
    if (std::exchange(is_saving_, false)) {
      status_ = disk_.wait<absl::Status>([this](auto done) { on_saved_ = done; });
    }
    return status_;
  }

  Disk& disk_;
  synod::Journal& journal_;
  const synod::RoundNum round_;
  const std::uint64_t size_min_;
  std::uint64_t size_ = 0;
  synod::RunningFingerprint checksum_;
  bool is_saving_ = false;
  synod::WriteDone on_saved_;  // It is set in time, because completions run only during a wait.
  absl::Status status_;
};

}  // namespace

absl::Status check_is_new(Disk& disk) {
  using Names = absl::StatusOr<std::vector<std::string>>;
  const Names names = disk.wait<Names>([&](auto done) { disk.files().list(done); });
  if (!names.ok()) return absl::IsNotFound(names.status()) ? absl::OkStatus() : names.status();
  return names->empty() ? absl::OkStatus()
                        : absl::FailedPreconditionError("is not empty: name a new directory");
}

// The records come first: without their snapshot no node votes with them, but a snapshot without
// the records would look like a whole journal.
absl::Status write_new_journal(Disk& disk, const synod::JournalOptions& options,
                               synod::protocol::Salvage::Memory memory,
                               const StreamedState& state) {
  synod::Journal journal(disk.files(), options);
  absl::Status status =
      disk.wait<absl::StatusOr<synod::Loaded>>([&](auto done) { journal.load(done); }).status();
  const bool has_snapshot = memory.snapshot != nullptr;
  const synod::WriteBatch batch{std::move(memory.records), has_snapshot,
                                has_snapshot ? memory.snapshot->round : synod::RoundNum()};
  // The empty batch proves that the first one was durable: damage in it is then no torn write.
  const synod::WriteBatch empty;
  for (const synod::WriteBatch* each : {&batch, &empty}) {
    if (!status.ok()) return status;
    status = disk.wait<absl::Status>([&](auto done) { (void)journal.write(*each, done); });
  }
  if (!status.ok() || !has_snapshot) return status;
  const synod::Bytes& bytes = memory.snapshot->bytes;
  if (state.read == nullptr) {
    return disk.wait<absl::Status>(
        [&](auto done) { journal.save(as_part(memory.snapshot), done); });
  }
  NewSnapshotFile stream(disk, journal, memory.snapshot->round, bytes.size() + state.bytes_min);
  status = stream.add(std::span(bytes).first(bytes.size() - synod::protocol::kSealBytes));
  if (status.ok()) status = state.read([&stream](auto part) { return stream.add(part); });
  return status.ok() ? stream.seal() : status;
}
