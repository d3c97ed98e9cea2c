#include "tools/journal/new_journal.hpp"

#include <utility>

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
                               synod::protocol::Salvage::Memory memory) {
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
  return disk.wait<absl::Status>([&](auto done) { journal.save(as_part(memory.snapshot), done); });
}
