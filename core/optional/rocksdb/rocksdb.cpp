#include <synod/rocksdb.hpp>

#include <type_traits>
#include <utility>

#include <rocksdb/version.h>

#include "rocksdb/generations.hpp"

namespace synod {
namespace {

// Returns the result of `work`, or its exception as a status.
template <class Work>
auto catch_rocks_errors(Work work) {
  using Value = std::invoke_result_t<Work>;
  using Result = std::conditional_t<std::is_void_v<Value>, absl::Status, absl::StatusOr<Value>>;
  try {
    if constexpr (std::is_void_v<Value>) {
      work();
      return Result();
    } else {
      return Result(work());
    }
  } catch (const std::exception&) {
    return Result(database::current_failure());
  }
}

// For the state's calls. It may catch the exception, so a lack of memory must show as trouble too.
template <class Work>
auto note_lack_of_memory(detail::RocksSession& session, Work work) {
  try {
    return work(session);
  } catch (const std::bad_alloc&) {
    session.add_trouble(database::current_failure());
    throw;
  }
}

}  // namespace

std::optional<std::string> RocksDbReads::get(std::string_view key) {
  return note_lack_of_memory(session(), [&](auto& own) { return own.get(key); });
}

void RocksDbReads::scan(std::string_view prefix, Visit visit) {
  note_lack_of_memory(session(), [&](auto& own) { own.scan(prefix, prefix, visit); });
}

void RocksDbReads::scan_from(std::string_view first, Visit visit) {
  note_lack_of_memory(session(), [&](auto& own) { own.scan(first, "", visit); });
}

::rocksdb::DB& RocksDbReads::handle() { return session().instance().handle(); }

bool RocksDbReads::check(const ::rocksdb::Status& status) { return session().check(status); }

RocksDb::RocksDb(std::string path, RocksDbOptions options)
    : generations_(
          std::make_unique<detail::RocksGenerations>(std::move(path), std::move(options))) {}

RocksDb::~RocksDb() = default;

detail::RocksSession& RocksDb::session() const { return generations_->writer(); }

void RocksDb::put(std::string_view key, std::string_view value) {
  note_lack_of_memory(session(), [&](auto& own) { own.check(own.batch().Put(key, value)); });
}

void RocksDb::erase(std::string_view key) {
  note_lack_of_memory(session(), [&](auto& own) { own.check(own.batch().Delete(key)); });
}

::rocksdb::WriteBatchWithIndex& RocksDb::batch() { return session().batch(); }

std::uint64_t RocksDb::digest() { return session().digest(); }

absl::StatusOr<std::vector<HeadRow>> RocksDb::open() {
  return catch_rocks_errors([&] { return generations_->open(); });
}

absl::Status RocksDb::begin() {
  return catch_rocks_errors([&] { generations_->begin(); });
}

absl::Status RocksDb::commit(std::span<const HeadRow> rows) {
  return catch_rocks_errors([&] { generations_->commit(rows); });
}

void RocksDb::roll_back() { generations_->roll_back(); }

absl::Status RocksDb::trouble() const { return generations_->trouble(); }

absl::Status RocksDb::clear() {
  return catch_rocks_errors([&] { generations_->clear(); });
}

absl::Status RocksDb::restore(std::span<const std::byte> piece) {
  return catch_rocks_errors([&] { generations_->restore(piece); });
}

absl::Status RocksDb::end_restore() {
  return catch_rocks_errors([&] { generations_->end_restore(); });
}

absl::Status RocksDb::stage(std::span<const std::byte> piece) {
  return catch_rocks_errors([&] { generations_->stage(piece); });
}

// The next open() removes what is left.
void RocksDb::drop_staged() {
  std::ignore = catch_rocks_errors([&] { generations_->drop_staged(); });
}

absl::Status RocksDb::switch_to_staged() {
  return catch_rocks_errors([&] { generations_->switch_to_staged(); });
}

absl::Status RocksDb::sync() {
  return catch_rocks_errors([&] { generations_->sync(); });
}

absl::StatusOr<std::unique_ptr<DatabaseView>> RocksDb::view() {
  return catch_rocks_errors([&] { return generations_->view(); });
}

absl::Status RocksDb::known_damage() const { return generations_->known_damage(); }

bool RocksDb::can_scrub() const { return generations_->can_scrub(); }

absl::StatusOr<std::uint64_t> RocksDb::scrub(std::uint64_t bytes) {
  return catch_rocks_errors([&] { return generations_->scrub(bytes); });
}

std::string RocksDb::status_word() const {
  return "rocksdb-" + ::rocksdb::GetRocksVersionAsString();
}

std::uint64_t RocksDb::stored_bytes() const { return generations_->stored_bytes(); }

RocksDb::Savepoint::Savepoint(RocksDb& database) : session_(database.session()) {
  session_.batch().SetSavePoint();
}

RocksDb::Savepoint::~Savepoint() {
  session_.add_trouble(catch_rocks_errors([&] {
    if (is_kept_) {
      session_.check(session_.batch().PopSavePoint());
    } else {
      session_.undo_to_savepoint();
    }
  }));
}

RocksDb::View::View(std::unique_ptr<detail::RocksSession> session) : session_(std::move(session)) {}

RocksDb::View::~View() = default;

detail::RocksSession& RocksDb::View::session() const { return *session_; }

const ::rocksdb::Snapshot* RocksDb::View::snapshot() const { return session_->snapshot(); }

absl::StatusOr<Payload> RocksDb::View::row(std::uint64_t key) {
  return catch_rocks_errors([&] { return session_->row(key); });
}

absl::StatusOr<bool> RocksDb::View::next_piece(Bytes& out) {
  const std::size_t size = out.size();
  absl::StatusOr<bool> result = catch_rocks_errors([&] {
    database::require(session_->trouble());
    if (sender_ == nullptr) sender_ = std::make_unique<detail::RocksPieceSender>(*session_);
    return sender_->next_piece(out);
  });
  // A piece is lost, so later ones would be useless.
  if (!result.ok()) out.resize(size);
  session_->add_trouble(result.status());
  return result;
}

absl::StatusOr<std::uint64_t> RocksDb::View::digest() {
  return catch_rocks_errors([&] { return session_->digest(); });
}

absl::Status RocksDb::View::trouble() const { return session_->trouble(); }

std::unique_ptr<RocksDb> rocksdb(std::string path, RocksDbOptions options) {
  return std::make_unique<RocksDb>(std::move(path), std::move(options));
}

}  // namespace synod
