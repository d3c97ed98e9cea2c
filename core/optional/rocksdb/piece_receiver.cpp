#include <algorithm>
#include <utility>

#include "rocksdb/pieces.hpp"

namespace synod::detail {
namespace {

constexpr std::size_t kFileNameMax = 100;

// It must not lead out of the directory.
bool is_plain_name(std::string_view name) {
  const auto is_plain = [](char letter) { return letter > ' ' && letter <= '~' && letter != '/'; };
  return !name.empty() && name[0] != '.' && std::ranges::all_of(name, is_plain);
}

}  // namespace

RocksPieceReceiver::RocksPieceReceiver(std::string path, const ::rocksdb::Options& options,
                                       bool is_simulated)
    : path_(std::move(path)), options_(options), is_simulated_(is_simulated) {
  database::make_directories(path_);
}

void RocksPieceReceiver::add(std::span<const std::byte> piece) {
  ByteReader reader(piece);
  if (reader.u8() != 'R') database::refuse_piece("it is not of a RocksDB");
  if (reader.u64() != expected_ || (has_end_ && expected_ == stored_)) {
    database::refuse_piece("a piece is out of order");
  }
  if (expected_ == stored_) {
    const auto kind = RocksPieceKind(reader.u8());
    if (kind == RocksPieceKind::kFile) {
      add_file_part(reader);
    } else if (kind == RocksPieceKind::kRecords) {
      add_records(reader);
    } else if (kind == RocksPieceKind::kEnd && reader.done()) {
      has_end_ = true;
    } else {
      database::refuse_piece("a piece is of no known kind");
    }
    ++stored_;
  }
  ++expected_;
}

void RocksPieceReceiver::add_file_part(ByteReader& reader) {
  const std::string name(reader.text(kFileNameMax));
  const std::uint64_t offset = reader.u64();
  const std::span<const std::byte> bytes = reader.raw(reader.u32());
  const bool is_new = name != file_name_;
  if (!reader.done() || !is_plain_name(name) || offset != (is_new ? 0 : offset_) ||
      instance_ != nullptr) {
    database::refuse_piece("a part of a file is wrong");
  }
  if (is_new || !file_) file_.emplace(path_ + "/" + name, O_WRONLY | O_CREAT);
  file_->write(offset, bytes);
  if (!is_simulated_) file_->start_sync();
  file_name_ = name;
  offset_ = offset + bytes.size();
}

void RocksPieceReceiver::add_records(ByteReader& reader) {
  ::rocksdb::WriteBatch batch;
  for (RocksRecordKind kind; (kind = RocksRecordKind(reader.u8())) != RocksRecordKind::kNoMore;) {
    const std::string_view key = reader.text(reader.left());
    const bool is_put = kind == RocksRecordKind::kPut;
    const ::rocksdb::Status status =
        is_put ? batch.Put(key, reader.text(reader.left())) : batch.Delete(key);
    if (!status.ok() || kind > RocksRecordKind::kErase) reader.fail();
  }
  if (!reader.done()) database::refuse_piece("a record is wrong");
  open_instance();
  instance_->write_unlogged(batch);
}

void RocksPieceReceiver::open_instance() {
  if (instance_ != nullptr) return instance_->resume();
  file_.reset();
  if (!is_simulated_) database::sync_files_in(path_);
  const auto mode = file_name_.empty() ? RocksInstance::Mode::kCreate : RocksInstance::Mode::kOpen;
  instance_ = std::make_shared<RocksInstance>(path_, options_, is_simulated_, mode);
}

std::shared_ptr<RocksInstance> RocksPieceReceiver::result() {
  if (!has_end_ || expected_ != stored_) database::refuse_piece("its last piece is missing");
  open_instance();
  return instance_;
}

}  // namespace synod::detail
