// File: pages.hpp
//
// The pieces of a SQLite database are the pages of its file. A piece has:
//
//   u8 'S', u64 its number from 0, u8 whether it is the last, u32 the number of runs
//   for each run: u64 an offset in the file, u32 a size, that many bytes
#pragma once

#include <cstdint>
#include <memory>
#include <span>
#include <string>

#include <synod/bytes.hpp>

#include "database/file.hpp"
#include "sqlite/connection.hpp"

namespace synod::detail {

// A piece with one run.
[[nodiscard]] Bytes piece_of_file(std::uint64_t number, std::uint64_t offset,
                                  std::span<const std::byte> bytes, bool is_last);

// Reads the pages of a reader's commit, from the file and the write-ahead log. Only SQLite's backup
// offers them in every build, so this makes one into a file that passes its writes on.
class SqlitePageSender {
 public:
  // Throws DataLoss if a file without trailers is malformed. To find out, it reads all of it.
  explicit SqlitePageSender(SqlConnection& reader);

  // False if there was no piece left.
  bool next_piece(Bytes& out);
  // For that file.
  void on_write(std::uint64_t offset, std::span<const std::byte> bytes);

 private:
  SqlConnection& reader_;
  Bytes* out_ = nullptr;  // Only during next_piece().
  std::uint64_t pieces_ = 0;
  std::uint32_t runs_ = 0;     // In this piece.
  std::size_t run_start_ = 0;  // Where the bytes of the last run begin in `out_`.
  std::uint64_t run_end_ = 0;  // Where they end in the file.
  int pages_in_piece_ = 1;
  bool is_done_ = false;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> target_{nullptr, sqlite3_close};
  std::unique_ptr<sqlite3_backup, int (*)(sqlite3_backup*)> backup_{nullptr, sqlite3_backup_finish};
};

// Writes pieces into a new file. After roll_back(), it expects those since commit() again.
class SqlitePageReceiver {
 public:
  SqlitePageReceiver(const std::string& path, bool syncs);

  void add(std::span<const std::byte> piece);
  [[nodiscard]] bool is_complete() const { return progress_.is_complete; }
  void commit() { committed_ = progress_; }
  void roll_back() { progress_ = committed_; }
  void sync() const;

 private:
  struct Progress {
    std::uint64_t pieces = 0;
    std::uint64_t bytes = 0;
    bool is_complete = false;
  };

  database::File file_;
  bool syncs_;
  Progress progress_;
  Progress committed_;
};

}  // namespace synod::detail
