// File: database.hpp
//
// The database of a state on disk: docs/how-to/databases.md. synod/sqlite.hpp and
// synod/rocksdb.hpp implement it. For another database, run synod/testing/database_contract.hpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <span>
#include <string>
#include <vector>

#include <absl/status/status.h>
#include <absl/status/statusor.h>

#include <synod/bytes.hpp>
#include <synod/head_row.hpp>
#include <synod/types.hpp>

namespace synod {

// Whether the node repeats the transaction after this error of a database.
[[nodiscard]] inline bool will_pass(const absl::Status& status) {
  return absl::IsUnavailable(status) || absl::IsResourceExhausted(status);
}

// One whole commit, whatever is committed while the view lives. One thread uses it at a time, but
// not always the same one. The node destroys its views before their database.
class DatabaseView {
 public:
  virtual ~DatabaseView() = default;

  // Empty if there is no such row.
  [[nodiscard]] virtual absl::StatusOr<Payload> row(std::uint64_t key) = 0;
  // Appends the next piece of the data to `out`, about a megabyte at most; false after the last.
  // Database::restore() of all pieces gives the same data.
  [[nodiscard]] virtual absl::StatusOr<bool> next_piece(Bytes& out) = 0;
  // Of all data, without the rows: equal data has equal digests, however the files are laid out.
  // Compute it without next_piece(), because tests use it to check the pieces.
  [[nodiscard]] virtual absl::StatusOr<std::uint64_t> digest() = 0;
  // Like Database::trouble(), for the state's own queries.
  [[nodiscard]] virtual absl::Status trouble() const = 0;

  // The last round in this commit, for a state's reads.
  [[nodiscard]] RoundNum round() const { return round_; }
  // The node calls this before a read.
  void set_round(RoundNum round) { round_ = round; }

 private:
  RoundNum round_;
};

// The one promise: after any crash, open() finds a whole commit, no older than the last one that
// ended before a successful sync() began. So a commit need not sync.
//
// The node makes one call at a time, on a thread of its own. Only sync(), view() and the calls that
// say so come from other threads, at any time after open(). All calls may block, and none throws.
//
// Unavailable and ResourceExhausted mean that the error will pass, like a lock or a full disk. The
// node then calls roll_back(), waits, and repeats the whole transaction. After another error it
// continues without a state. DataLoss, also from a view, means damage: the node then fetches
// another database. The destructor discards what is not committed.
//
// A state names a derived class as its `Database`. That class names its derived view as `View`.
class Database {
 public:
  virtual ~Database() = default;

  // Opens or creates the database, and returns all rows by ascending key. It fails, and changes
  // nothing, if there is data but no row, or if another node has the database open. After
  // Unavailable the node tries again, for three seconds.
  [[nodiscard]] virtual absl::StatusOr<std::vector<HeadRow>> open() = 0;

  // A transaction sees its own writes. Views see them after the commit.
  [[nodiscard]] virtual absl::Status begin() = 0;
  // Writes the rows as part of the transaction, and commits it.
  [[nodiscard]] virtual absl::Status commit(std::span<const HeadRow> rows) = 0;
  // Does nothing if there is no transaction.
  virtual void roll_back() = 0;
  // The first error since begin() that another machine might not have had, such as a failed read.
  // The node asks after each entry, so it does not matter what apply() made of the error.
  [[nodiscard]] virtual absl::Status trouble() const = 0;

  // To load a snapshot, the node calls clear(), restore() for each piece, and end_restore(), all
  // in transactions. It commits between them: the first commit has rows that say "loading", and
  // the one after end_restore() has the final rows. Views of earlier commits may still live.
  //
  // Erases all data and all rows, and ends any restore that was under way.
  [[nodiscard]] virtual absl::Status clear() = 0;
  // The bytes come from another machine: refuse what is malformed.
  [[nodiscard]] virtual absl::Status restore(std::span<const std::byte> piece) = 0;
  // A database that has collected the pieces elsewhere switches to them with the next commit.
  // Neither this call nor restore() changes the rows, even if the pieces contain the sender's.
  [[nodiscard]] virtual absl::Status end_restore() { return absl::OkStatus(); }

  // Makes all commits durable that ended before the call. Commits go on meanwhile. After any error
  // but Unavailable the node stops, because it no longer knows what is durable.
  [[nodiscard]] virtual absl::Status sync() = 0;
  // The last commit.
  [[nodiscard]] virtual absl::StatusOr<std::unique_ptr<DatabaseView>> view() = 0;

  // --- Optional: damage. From other threads too. ---
  // DataLoss from the moment that the files are known to be damaged, missing or replaced, until a
  // commit after clear(). The node asks after open() and after each sync(). If open() finds this,
  // it returns no rows, and clear() must still work.
  [[nodiscard]] virtual absl::Status known_damage() const { return absl::OkStatus(); }
  // Whether the node should call scrub(). It must not block.
  [[nodiscard]] virtual bool can_scrub() const { return false; }
  // Checks about so many further bytes, and returns how many. Zero ends a pass through all data.
  [[nodiscard]] virtual absl::StatusOr<std::uint64_t> scrub(std::uint64_t /*bytes*/) { return 0; }

  // --- Optional: streams. A node then fetches a snapshot without saving it first. ---
  // Whether the next three work. The answer must never change.
  [[nodiscard]] virtual bool can_stage() const { return false; }
  // Like restore(), but it collects the pieces beside the database, whatever becomes of a
  // transaction. After an error the node calls drop_staged(). open() and clear() drop them too.
  [[nodiscard]] virtual absl::Status stage(std::span<const std::byte> /*piece*/) {
    return absl::UnimplementedError("this database stages no pieces");
  }
  // Discards the pieces that stage() has collected.
  virtual void drop_staged() {}
  // In a transaction: its commit replaces all data by the staged pieces, and all rows by its own.
  // It must work in a damaged database, and again after a roll_back().
  [[nodiscard]] virtual absl::Status switch_to_staged() {
    return absl::UnimplementedError("this database stages no pieces");
  }
  // The space beyond its own limits that it takes for old views. The node ends a stream that lets
  // this grow by a quarter of its size. Called on the node's own thread, so it must not block.
  [[nodiscard]] virtual std::uint64_t bytes_kept_for_views() const { return 0; }

  // --- Optional: many groups. ---
  // False: any thread may make the next call, also within a transaction, so groups share threads.
  // The answer must never change.
  [[nodiscard]] virtual bool needs_own_thread() const { return true; }

  // --- Optional: entries. ---
  // The cluster's format (synod/version.hpp), for what follows. All nodes have the same in a round.
  virtual void set_format(std::uint8_t /*format*/) {}
  // The state is about to apply an entry. `is_migration`: its create(), import() or upgrade() runs.
  virtual void begin_entry(RoundNum /*round*/, bool /*is_migration*/) {}
  // False: the node must roll back and repeat the transaction at once, in which this entry will
  // take another course. Every node must answer alike, and true in the end.
  [[nodiscard]] virtual bool end_entry() { return true; }
  // Of what the entry that has just ended has written; 0 if unknown. The nodes compare it.
  [[nodiscard]] virtual std::uint64_t hash_of_writes() { return 0; }
  // A stamp brings into the log what a state must not ask its machine for, such as the time. The
  // node calls this on its own thread before an append, and appends the result first, unless that
  // is empty. It must not block. For a state with kUsesDate, a stamp must begin with the
  // milliseconds since 1970 as a u64, and the node makes such stamps until this function does.
  [[nodiscard]] virtual Payload make_stamp() { return {}; }
  // Called in the transaction, at the stamp's round. An error shows in trouble().
  virtual void apply_stamp(std::span<const std::byte> /*stamp*/) {}

  // --- Optional: for the operator. On the node's own thread, so they must not block. ---
  // One word for the node's status, such as "sqlite-3.40.1".
  [[nodiscard]] virtual std::string status_word() const { return {}; }
  // For the log. Empty if there is no news.
  [[nodiscard]] virtual std::string take_warning() { return {}; }
  // About how large the data is; 0 if unknown. The node keeps old entries in proportion to it.
  [[nodiscard]] virtual std::uint64_t stored_bytes() const { return 0; }
};

}  // namespace synod
