// Copies of SQLite files, which need little memory and keep the row ids. Errors throw.
#pragma once

#include <sqlite3.h>

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "database/damage.hpp"
#include "sqlite/checks/version_file.hpp"

namespace synod::sqlite_tool {

// A connection without the guards of a node.
class PlainConnection {
 public:
  enum class Use : std::uint8_t {
    kReadForeign,  // A file of another program, beside which nothing may be left.
    kRead,
    kReadChecked,
    kWrite,
  };

  PlainConnection(std::string path, Use use);

  // A loadable extension of SQLite; none if `file` is empty.
  void load(const std::string& file);
  void run(const std::string& sql);
  // The first value of the result, as bytes; empty if there is none.
  [[nodiscard]] std::string first(const std::string& sql);
  // All values of the result, likewise.
  [[nodiscard]] std::vector<std::vector<std::string>> rows(const std::string& sql);
  // Why SQLite cannot prepare the statement; empty if it can.
  [[nodiscard]] std::string complaint_about(const std::string& sql);
  // One commit, laid out for a node or for plain SQLite. The pages of the result have wrong
  // trailers, until write_trailers(). Returns false if the copy keeps this file's layout, because
  // only the program that owns the data could build its indexes anew.
  bool copy_to(const std::string& target, bool is_for_node);
  [[nodiscard]] sqlite3* handle() const { return handle_.get(); }

 private:
  void check(int code) const;
  // Makes reads find the lost writes that a node would find.
  void compare_with(std::unique_ptr<detail::VersionFile> found);
  void copy_pages_to(const std::string& target);
  void require_unchanged() const;

  std::string path_;
  // When the file was last written, if this connection takes no locks.
  std::optional<std::filesystem::file_time_type> unlocked_at_;
  database::Damage damage_;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> handle_{nullptr, sqlite3_close};
};

// If the file has room for trailers, this computes them, or else fills them with zeros, which says
// that there are none. Then it syncs the file. Returns whether it has room.
bool write_trailers(const std::string& path, bool has_checksums);

// Removes a file when it ends. That file must not exist before.
class ScratchFile {
 public:
  explicit ScratchFile(std::string path);
  ScratchFile(const ScratchFile&) = delete;
  ScratchFile& operator=(const ScratchFile&) = delete;
  ~ScratchFile();

  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_;
};

}  // namespace synod::sqlite_tool
