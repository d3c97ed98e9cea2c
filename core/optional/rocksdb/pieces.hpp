// File: pieces.hpp
//
// The pieces of a RocksDB: the files of a checkpoint, and then records that change it. Each piece
// has u8 'R', u64 its number from 0, and u8 its kind:
//
//   1  a part of a file: the name, u64 the offset, u32 a size, that many bytes
//   2  records: any number of (u8 1, a key, a value) and (u8 2, a key to erase), then u8 0
//   3  the end
//
// Names, keys and values have a var-int size. Without files, the records change an empty database.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "database/file.hpp"
#include "rocksdb/session.hpp"

namespace synod::detail {

enum class RocksPieceKind : std::uint8_t { kFile = 1, kRecords, kEnd };
enum class RocksRecordKind : std::uint8_t { kNoMore, kPut, kErase };

// RocksDB can make a checkpoint only of its last commit, which may be later than the view's. So
// records put back what has changed in between. If that is no longer known, they carry all data.
class RocksPieceSender {
 public:
  explicit RocksPieceSender(RocksSession& view);

  // False if there was no piece left.
  bool next_piece(Bytes& out);

 private:
  // Removes the checkpoint.
  struct Export {
    ~Export();
    std::string path;
  };

  [[nodiscard]] bool make_checkpoint();
  void write_file_part(ByteWriter& writer);
  void write_records(ByteWriter& writer);
  [[nodiscard]] bool has_records() const;

  RocksSession& view_;
  std::optional<Export> export_;
  std::vector<std::string> files_;  // What is left of these two is sent from the back.
  std::vector<std::string> changed_keys_;
  std::optional<database::File> file_;  // The last of `files_`.
  std::uint64_t offset_ = 0;
  std::unique_ptr<::rocksdb::Iterator> all_;  // Only without a checkpoint.
  std::uint64_t pieces_ = 0;
  bool is_done_ = false;
};

// Builds a database in a new directory. After roll_back(), it expects the pieces since commit()
// again, and skips those that it has.
class RocksPieceReceiver {
 public:
  // `options` outlives it.
  RocksPieceReceiver(std::string path, const ::rocksdb::Options& options, bool is_simulated);

  void add(std::span<const std::byte> piece);
  void commit() { committed_ = expected_; }
  void roll_back() { expected_ = committed_; }
  // Fails unless all pieces have come.
  [[nodiscard]] std::shared_ptr<RocksInstance> result();

 private:
  void add_file_part(ByteReader& reader);
  void add_records(ByteReader& reader);
  void open_instance();

  std::string path_;
  const ::rocksdb::Options& options_;
  bool is_simulated_;
  std::uint64_t stored_ = 0;  // These three count pieces.
  std::uint64_t expected_ = 0;
  std::uint64_t committed_ = 0;
  bool has_end_ = false;
  std::string file_name_;  // Of the last part.
  std::optional<database::File> file_;
  std::uint64_t offset_ = 0;
  std::shared_ptr<RocksInstance> instance_;  // After the files.
};

}  // namespace synod::detail
