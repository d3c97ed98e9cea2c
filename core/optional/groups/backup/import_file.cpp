#include "groups/backup/import_file.hpp"

#include <utility>
#include <variant>

#include <absl/strings/numbers.h>

#include <synod/fields.hpp>
#include <synod/wire.hpp>

#include "groups/backup/archive.hpp"

namespace synod::groups {
namespace {

constexpr std::string_view kImportPrefix = "group-";

bool add_to_import(const ArchiveBlock& block, Bytes body, ImportFile& file) {
  if (block.kind == BlockKind::kImportLabel) return from_bytes(body, file.label);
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

Payload encode_import(const ImportFile& file) {
  ArchiveEncoder encoder;
  encoder.add({BlockKind::kImportLabel}, to_payload(file.label).bytes());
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

absl::StatusOr<ImportFile> read_import(const std::string& path) {
  const absl::StatusOr<std::vector<ArchiveBlock>> blocks = read_archive(path);
  if (!blocks.ok()) return blocks.status();
  ImportFile file;
  bool is_sound = blocks->front().kind == BlockKind::kImportLabel;
  for (auto block = blocks->begin(); is_sound && block != blocks->end(); ++block) {
    absl::StatusOr<Bytes> body = read_block(path, *block);
    if (!body.ok()) return body.status();
    is_sound = add_to_import(*block, *std::move(body), file);
  }
  const std::vector<Record>& records = file.memory.records;
  if (is_sound && file.label.genesis.survivor.has_value() && !records.empty() &&
      std::holds_alternative<IdentityRecord>(records.front())) {
    return file;
  }
  return absl::FailedPreconditionError("is no import that this release can read");
}

}  // namespace synod::groups
