#include <filesystem>

#include <rocksdb/convenience.h>
#include <rocksdb/utilities/checkpoint.h>

#include "rocksdb/pieces.hpp"

namespace synod::detail {
namespace {

constexpr std::size_t kRocksPieceBytes = 1 << 20;

void write_record(ByteWriter& writer, std::string_view key, std::optional<std::string_view> value) {
  writer.u8(std::uint8_t(value ? RocksRecordKind::kPut : RocksRecordKind::kErase));
  writer.text(key);
  if (value) writer.text(*value);
}

}  // namespace

RocksPieceSender::Export::~Export() {
  std::error_code ignored;  // The next open() removes what is left.
  std::filesystem::remove_all(path, ignored);
}

RocksPieceSender::RocksPieceSender(RocksSession& view) : view_(view) {
  // Files contain times and random names, and a simulation must repeat exactly.
  if (!view_.instance().is_simulated() && make_checkpoint()) return;
  export_.reset();
  ::rocksdb::ReadOptions options;
  options.snapshot = view_.snapshot();
  options.total_order_seek = true;
  options.fill_cache = false;
  all_.reset(view_.instance().handle().NewIterator(options));
  all_->SeekToFirst();
}

bool RocksPieceSender::make_checkpoint() {
  RocksInstance& instance = view_.instance();
  export_.emplace().path = instance.new_export_path();
  ::rocksdb::Checkpoint* created = nullptr;
  instance.require(::rocksdb::Checkpoint::Create(&instance.handle(), &created));
  const std::unique_ptr<::rocksdb::Checkpoint> checkpoint(created);
  instance.require(checkpoint->CreateCheckpoint(export_->path));
  // Only now are all keys known that the checkpoint may have in a later state.
  std::optional<std::vector<std::string>> keys = instance.keys_since(*view_.snapshot());
  if (!keys) return false;
  changed_keys_ = *std::move(keys);
  for (const auto& path : database::paths_in(export_->path)) files_.push_back(path.filename());
  return true;
}

bool RocksPieceSender::next_piece(Bytes& out) {
  if (is_done_) return false;
  ByteWriter writer(out);
  writer.u8('R');
  writer.u64(pieces_++);
  if (!files_.empty()) {
    write_file_part(writer);
  } else if (has_records()) {
    write_records(writer);
  } else {
    if (all_ != nullptr) view_.check(all_->status());
    writer.u8(std::uint8_t(RocksPieceKind::kEnd));
    is_done_ = true;
    export_.reset();
  }
  return true;
}

void RocksPieceSender::write_file_part(ByteWriter& writer) {
  const std::string path = export_->path + "/" + files_.back();
  if (!file_ && path.ends_with(".sst")) {
    const ::rocksdb::Options options = view_.instance().handle().GetOptions();
    view_.check(::rocksdb::VerifySstFileChecksum(options, ::rocksdb::EnvOptions(options), path));
  }
  if (!file_) file_.emplace(path, O_RDONLY);
  const std::uint64_t left = std::filesystem::file_size(path) - offset_;
  const std::size_t size = std::min<std::uint64_t>(left, kRocksPieceBytes);
  writer.u8(std::uint8_t(RocksPieceKind::kFile));
  writer.text(files_.back());
  writer.u64(offset_);
  writer.u32(std::uint32_t(size));
  Bytes& out = writer.out();
  out.resize(out.size() + size);
  if (file_->read(offset_, std::span(out).last(size)) != size) {
    database::fail_on_file("read", path, EIO);
  }
  offset_ += size;
  if (size < left) return;
  file_.reset();
  files_.pop_back();
  offset_ = 0;
}

bool RocksPieceSender::has_records() const {
  return all_ != nullptr ? all_->Valid() : !changed_keys_.empty();
}

void RocksPieceSender::write_records(ByteWriter& writer) {
  writer.u8(std::uint8_t(RocksPieceKind::kRecords));
  const std::size_t end = writer.out().size() + kRocksPieceBytes;
  while (has_records() && writer.out().size() < end) {
    if (all_ != nullptr) {
      write_record(writer, text_of_slice(all_->key()), text_of_slice(all_->value()));
      all_->Next();
    } else {
      write_record(writer, changed_keys_.back(), view_.get(changed_keys_.back()));
      changed_keys_.pop_back();
    }
  }
  writer.u8(std::uint8_t(RocksRecordKind::kNoMore));
}

}  // namespace synod::detail
