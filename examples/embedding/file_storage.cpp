#include "file_storage.hpp"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdio>
#include <cstring>
#include <filesystem>
#include <fstream>

#include <synod/checksum.hpp>
#include <synod/wire.hpp>

namespace board {
namespace {

absl::Status system_failure(const std::string& what) {
  return absl::UnknownError("cannot " + what + ": " + std::strerror(errno));
}

// Writes the file, and makes its bytes durable.
bool write_durably(const std::string& path, const synod::Bytes& bytes) {
  std::FILE* const file = std::fopen(path.c_str(), "we");
  if (file == nullptr) return false;
  const bool is_durable = std::fwrite(bytes.data(), 1, bytes.size(), file) == bytes.size() &&
                          std::fflush(file) == 0 && fsync(fileno(file)) == 0;
  return std::fclose(file) == 0 && is_durable;
}

bool sync_directory(const std::string& path) {
  const int directory = ::open(path.c_str(), O_DIRECTORY | O_CLOEXEC);
  const bool is_durable = directory >= 0 && fsync(directory) == 0;
  if (directory >= 0) close(directory);
  return is_durable;
}

}  // namespace

absl::StatusOr<std::unique_ptr<synod::Storage>> FileStorage::open(synod::Runtime& runtime,
                                                                  const std::string& directory) {
  // It may be there from an earlier start.
  if (mkdir(directory.c_str(), 0700) != 0 && errno != EEXIST)
    return system_failure("create " + directory);
  const int opened = ::open(directory.c_str(), O_DIRECTORY | O_CLOEXEC);
  if (opened < 0) return system_failure("open " + directory);
  std::unique_ptr<synod::Storage> storage(new FileStorage(runtime, directory + "/memory", opened));
  if (flock(opened, LOCK_EX | LOCK_NB) != 0) return system_failure("lock " + directory);
  if (!sync_directory(directory + "/..")) return system_failure("sync the parent of " + directory);
  return storage;
}

FileStorage::~FileStorage() { close(directory_); }

void FileStorage::load(synod::LoadDone done) { answer(std::move(done), read_file()); }

synod::WriteStart FileStorage::write(const synod::WriteBatch& batch, synod::WriteDone done) {
  if (batch.checkpoint) {
    checkpoint_ = batch.checkpoint_round;
    checkpoint_at_ = records_.size();
  }
  records_.append_range(batch.records);
  answer(std::move(done), store());
  return synod::WriteStart::kPending;
}

void FileStorage::save(const synod::SnapshotPart& part, synod::WriteDone done) {
  snapshots_.save(part);
  answer(std::move(done), part.is_last ? store() : failure_);
}

void FileStorage::read(const synod::SnapshotRange& range, synod::SnapshotReadDone done) {
  const std::optional<synod::Payload> bytes = snapshots_.read(range);
  if (bytes.has_value()) return answer(std::move(done), *bytes);
  answer(std::move(done), absl::NotFoundError("the snapshot is gone"));
}

absl::StatusOr<synod::Loaded> FileStorage::read_file() {
  synod::Loaded loaded;
  std::error_code error;
  const std::uintmax_t size = std::filesystem::file_size(path_, error);
  if (error == std::errc::no_such_file_or_directory) return loaded;
  synod::Bytes bytes(error ? 0 : size);
  char* const first = reinterpret_cast<char*>(bytes.data());
  if (error || !std::ifstream(path_).read(first, std::ssize(bytes)))
    return system_failure("read " + path_);
  if (!decode(bytes)) {
    loaded.memory = synod::MemoryKind::kDamaged;
    loaded.detail = path_ + " is damaged, and will be replaced";
    return loaded;
  }
  // The last process may have ended between its rename and its sync.
  if (const absl::Status stored = store(); !stored.ok()) return stored;
  if (!records_.empty()) loaded = {synod::MemoryKind::kIntact, records_, snapshots_.saved(), ""};
  return loaded;
}

absl::Status FileStorage::store() {
  if (!failure_.ok()) return failure_;
  // A checkpoint replaces the records before it, but only together with its snapshot.
  if (checkpoint_ <= snapshots_.saved().value_or(synod::SavedSnapshot{}).round) {
    records_.erase(records_.begin(), records_.begin() + std::exchange(checkpoint_at_, 0));
  }
  const synod::Bytes bytes = encode();
  const std::string draft = path_ + ".new";
  const bool is_durable = write_durably(draft, bytes) &&
                          std::rename(draft.c_str(), path_.c_str()) == 0 && fsync(directory_) == 0;
  size_ = bytes.size();
  return failure_ = is_durable ? absl::OkStatus() : system_failure("write " + path_);
}

// The file: a checksum of the rest, the checkpoint, the newest snapshot, and the records.
synod::Bytes FileStorage::encode() const {
  synod::Bytes content, file;
  synod::ByteWriter out(content);
  out.u64(checkpoint_.value());
  out.u64(checkpoint_at_);
  out.boolean(snapshots_.newest() != nullptr);
  if (snapshots_.newest() != nullptr) {
    out.u64(snapshots_.newest()->round.value());
    out.bytes(snapshots_.newest()->bytes);
  }
  for (const synod::Record& record : records_) synod::encode_record(record, out);
  synod::ByteWriter(file).u32(synod::crc32c(content));
  synod::ByteWriter(file).raw(content);
  return file;
}

// Changes nothing unless all of the file is sound.
bool FileStorage::decode(std::span<const std::byte> bytes) {
  synod::ByteReader in(bytes);
  const std::uint32_t checksum = in.u32();
  if (!in.ok() || checksum != synod::crc32c(bytes.last(in.left()))) return false;
  const synod::RoundNum checkpoint(in.u64());
  const std::uint64_t checkpoint_at = in.u64();
  synod::SnapshotPart snapshot;
  snapshot.is_last = in.boolean();
  if (snapshot.is_last) {
    snapshot.round = synod::RoundNum(in.u64());
    snapshot.bytes = synod::Payload::copy_of(in.bytes(in.left()));
  }
  std::vector<synod::Record> records;
  while (in.ok() && in.left() > 0)
    records.push_back(synod::decode_record(in).value_or(synod::Record()));
  if (!in.ok() || checkpoint_at > records.size()) return false;
  snapshots_.save(snapshot);
  records_ = std::move(records);
  checkpoint_ = checkpoint;
  checkpoint_at_ = checkpoint_at;
  return true;
}

}  // namespace board
