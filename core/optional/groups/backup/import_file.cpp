#include "groups/backup/import_file.hpp"

#include <utility>
#include <variant>

#include <absl/strings/numbers.h>

#include <synod/fields.hpp>
#include <synod/wire.hpp>

#include "groups/backup/archive.hpp"
#include "host/posix/posix_operations.hpp"

namespace synod::groups {
namespace {

constexpr std::string_view kImportPrefix = "group-";

bool add_to_import(const ArchiveBlock& block, Bytes body, ImportFile& file) {
  if (block.kind == BlockKind::kImportLabel) return from_bytes(body, file.label);
  if (block.kind == BlockKind::kRecoveryLabel) return from_bytes(body, file.recovery.emplace());
  if (block.kind == BlockKind::kSnapshot) {
    file.memory.snapshot = std::make_shared<const Snapshot>(Snapshot{block.round, std::move(body)});
    return true;
  }
  ByteReader in(body);
  while (in.ok() && in.left() > 0) {
    if (std::optional<Record> record = decode_record(in)) {
      file.memory.records.push_back(*std::move(record));
    }
  }
  return in.done();
}

Payload encode_import(const ImportFile& file) {
  ArchiveEncoder encoder;
  file.recovery.has_value()
      ? encoder.add({BlockKind::kRecoveryLabel}, to_payload(*file.recovery).bytes())
      : encoder.add({BlockKind::kImportLabel}, to_payload(file.label).bytes());
  Bytes records;
  ByteWriter out(records);
  for (const Record& record : file.memory.records) encode_record(record, out);
  encoder.add({BlockKind::kRecords}, records);
  if (const SnapshotPtr& snapshot = file.memory.snapshot) {
    encoder.add({BlockKind::kSnapshot, GroupId(), snapshot->round}, snapshot->bytes);
  }
  encoder.add({BlockKind::kEnd});
  return encoder.take();
}

}  // namespace

std::string import_name(GroupId group) {
  return std::string(kImportPrefix) + std::to_string(group.value());
}

std::optional<GroupId> group_of_import(const std::string& name) {
  std::uint64_t number = 0;
  const bool is_one = name.starts_with(kImportPrefix) &&
                      absl::SimpleAtoi(name.substr(kImportPrefix.size()), &number) && number != 0 &&
                      name == import_name(GroupId(number));
  return is_one ? std::optional(GroupId(number)) : std::nullopt;
}

std::string recovery_name(const Recovery& recovery) {
  const Restoration& restoration = recovery.restoration;
  return std::string(kRecoveryPrefix) + std::to_string(restoration.group.value()) + "-" +
         to_string(restoration.identity);
}

absl::Status write_import(const std::string& folder, const std::string& name,
                          const ImportFile& file) {
  const Payload bytes = encode_import(file);
  const std::string unfinished = "unfinished-" + name;
  posix::Directory directory(folder);
  // This creates the folder. Whoever holds the lock already writes under another name.
  absl::Status status = directory.lock();
  if (!status.ok() && !absl::IsFailedPrecondition(status)) return status;
  directory.remove(unfinished).IgnoreError();
  status = directory.create(unfinished, bytes.size());
  if (status.ok()) status = directory.write(unfinished, 0, bytes.bytes(), /*sync=*/true);
  if (status.ok()) return directory.rename(unfinished, name);
  directory.remove(unfinished).IgnoreError();
  return status;
}

absl::StatusOr<ImportFile> read_import(const std::string& path) {
  const absl::StatusOr<std::vector<ArchiveBlock>> blocks = read_archive(path);
  if (!blocks.ok()) return blocks.status();
  ImportFile file;
  bool is_sound = blocks->front().kind == BlockKind::kImportLabel ||
                  blocks->front().kind == BlockKind::kRecoveryLabel;
  for (auto block = blocks->begin(); is_sound && block != blocks->end(); ++block) {
    absl::StatusOr<Bytes> body = read_block(path, *block);
    if (!body.ok()) return body.status();
    is_sound = add_to_import(*block, *std::move(body), file);
  }
  const std::vector<Record>& records = file.memory.records;
  const bool has_label = file.label.genesis.survivor.has_value() != file.recovery.has_value();
  if (is_sound && has_label && !records.empty() &&
      std::holds_alternative<IdentityRecord>(records.front())) {
    return file;
  }
  return absl::FailedPreconditionError("is no import that this release can read");
}

}  // namespace synod::groups
