// The contract, with a small database in memory. SYNOD_PLANTED_FAULT names a fault for it.
#include <cstdlib>
#include <map>
#include <mutex>

#include <synod/testing/database_contract.hpp>

namespace synod::testing {
namespace {

bool has_fault(std::string_view name) {
  const char* planted = std::getenv("SYNOD_PLANTED_FAULT");
  return planted != nullptr && planted == name;
}

struct Commit {
  [[nodiscard]] std::optional<std::string> get(const std::string& key) const {
    return values.contains(key) ? std::optional(values.at(key)) : std::nullopt;
  }

  std::map<std::string, std::string> values;
  std::map<std::uint64_t, Payload> rows;
};

struct Disk {
  std::shared_ptr<const Commit> last() {
    const std::lock_guard lock(mutex);
    return commit;
  }

  std::mutex mutex;
  std::shared_ptr<const Commit> commit = std::make_shared<Commit>();
  bool is_locked = false;
};

class MapView final : public DatabaseView {
 public:
  explicit MapView(Disk& disk) : disk_(disk) {
    if (!has_fault("views-start-late")) commit_ = disk.last();
  }
  const Commit& commit() { return *(commit_ ? commit_ : commit_ = disk_.last()); }

  absl::StatusOr<Payload> row(std::uint64_t key) override {
    return commit().rows.contains(key) ? commit().rows.at(key) : Payload();
  }
  absl::StatusOr<bool> next_piece(Bytes& out) override {
    if (sent_ + (has_fault("omits-a-key") ? 1 : 0) >= commit().values.size()) return false;
    const auto& [key, value] = *std::next(commit().values.begin(), std::ptrdiff_t(sent_++));
    ByteWriter(out).text(key);
    ByteWriter(out).text(value);
    return true;
  }
  absl::StatusOr<std::uint64_t> digest() override {
    Bytes all;
    for (const auto& [key, value] : commit().values) {
      ByteWriter(all).text(key);
      ByteWriter(all).text(value);
    }
    return fingerprint(all) + (has_fault("digests-rows") ? commit().rows.begin()->first : 0);
  }
  [[nodiscard]] absl::Status trouble() const override { return absl::OkStatus(); }

 private:
  Disk& disk_;
  std::shared_ptr<const Commit> commit_;
  std::size_t sent_ = 0;
};

class MapDatabase final : public Database {
 public:
  explicit MapDatabase(Disk& disk) : disk_(disk) {}
  ~MapDatabase() override {
    if (transaction_ && has_fault("commits-at-the-end")) commit({}).IgnoreError();
    if (is_open_) disk_.is_locked = false;
  }
  Commit& transaction() { return transaction_.value(); }

  absl::StatusOr<std::vector<HeadRow>> open() override {
    const auto last = disk_.last();
    if (disk_.is_locked && !has_fault("has-no-lock")) return absl::FailedPreconditionError("open");
    if (last->rows.empty() && !last->values.empty() && !has_fault("adopts-foreign-data")) {
      return absl::FailedPreconditionError("foreign");
    }
    is_open_ = disk_.is_locked = true;
    std::vector<HeadRow> rows;
    rows.reserve(last->rows.size());
    for (const auto& [key, value] : last->rows) rows.push_back({key, value});
    return rows;
  }
  absl::Status begin() override {
    if (!transaction_) transaction_ = *disk_.last();
    return absl::OkStatus();
  }
  absl::Status commit(std::span<const HeadRow> rows) override {
    for (const HeadRow& row : rows) {
      transaction().rows[row.key] = row.value;
      if (row.value.size() == 0 && !has_fault("keeps-empty-rows"))
        transaction().rows.erase(row.key);
    }
    const std::lock_guard lock(disk_.mutex);
    disk_.commit = std::make_shared<Commit>(std::move(transaction()));
    transaction_.reset();
    return absl::OkStatus();
  }
  void roll_back() override {
    if (!has_fault("ignores-roll-back")) transaction_.reset();
  }
  [[nodiscard]] absl::Status trouble() const override { return absl::OkStatus(); }
  absl::Status clear() override {
    transaction().values.clear();
    if (!has_fault("clear-keeps-rows")) transaction().rows.clear();
    return absl::OkStatus();
  }
  absl::Status restore(std::span<const std::byte> piece) override {
    ByteReader reader(piece);
    const std::string key(reader.text(piece.size()));
    transaction().values[key] = reader.text(piece.size());
    if (reader.done() || has_fault("accepts-anything")) return absl::OkStatus();
    return absl::DataLossError("malformed");
  }
  absl::Status sync() override { return absl::OkStatus(); }
  absl::StatusOr<std::unique_ptr<DatabaseView>> view() override {
    return std::make_unique<MapView>(disk_);
  }

 private:
  Disk& disk_;
  bool is_open_ = false;
  std::optional<Commit> transaction_;
};

class MapUnderTest final : public DatabaseUnderTest {
 public:
  std::unique_ptr<Database> database() override { return std::make_unique<MapDatabase>(disk_); }
  void put(Database& database, const std::string& key, const std::string& value) override {
    static_cast<MapDatabase&>(database).transaction().values[key] = value;
  }
  void erase(Database& database, const std::string& key) override {
    static_cast<MapDatabase&>(database).transaction().values.erase(key);
  }
  std::optional<std::string> get(Database& database, const std::string& key) override {
    return static_cast<MapDatabase&>(database).transaction().get(key);
  }
  std::optional<std::string> get(DatabaseView& view, const std::string& key) override {
    return static_cast<MapView&>(view).commit().get(key);
  }

 private:
  Disk disk_;
};

}  // namespace

INSTANTIATE_TEST_SUITE_P(Map, DatabaseContract,
                         ::testing::Values(DatabaseFactory{
                             "map", [] { return std::make_unique<MapUnderTest>(); }}));

}  // namespace synod::testing
