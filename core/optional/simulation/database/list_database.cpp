#include "simulation/database/list_database.hpp"

#include <utility>

#include <synod/detail/check.hpp>
#include <synod/hash.hpp>

namespace synod::simulation {
namespace {

class ListFiles final : public DatabaseFiles {
 public:
  explicit ListFiles(bool sends_rows) : sends_rows_(sends_rows) {}

  std::unique_ptr<Database> connect() override {
    return std::make_unique<ListDatabase>(last_commit_, sends_rows_);
  }
  [[nodiscard]] DatabaseImage copy() const override { return last_commit_; }
  void become(const DatabaseImage& image) override {
    last_commit_ = std::static_pointer_cast<const StoredList>(image);
  }

 private:
  bool sends_rows_;
  std::shared_ptr<const StoredList> last_commit_;
};

absl::Status add_piece_to(StoredList& list, std::span<const std::byte> piece) {
  ByteReader reader(piece);
  const bool is_row = reader.u8() != 0;
  const std::uint64_t number = reader.u64();
  const Payload rest = Payload::copy_of(reader.raw(reader.left()));
  if (!reader.done()) return absl::DataLossError("a piece of the list is malformed");
  if (is_row) list.restored_rows[number] = rest;
  if (!is_row) list.add(number, std::string(rest.text()));
  return absl::OkStatus();
}

}  // namespace

std::unique_ptr<DatabaseFiles> make_list_files(bool sends_rows) {
  return std::make_unique<ListFiles>(sends_rows);
}

void StoredList::add(std::uint64_t stamp, std::string text) {
  if (size_ < items_->size()) {
    items_ = std::make_shared<std::vector<Item>>(items().begin(), items().end());
  }
  const std::uint64_t print = synod::fingerprint(std::as_bytes(std::span(text)));
  items_->push_back({stamp, std::move(text), mix(digest() ^ stamp) + print});
  ++size_;
}

absl::StatusOr<Payload> ListView::row(std::uint64_t key) {
  const auto found = list_->rows.find(key);
  return found != list_->rows.end() ? found->second : Payload();
}

absl::StatusOr<bool> ListView::next_piece(Bytes& out) {
  const bool is_row = next_row_ != list_->rows.end();
  if (!is_row && next_item_ == list_->items().size()) return false;
  ByteWriter writer(out);
  writer.boolean(is_row);
  if (is_row) {
    writer.u64(next_row_->first);
    writer.raw((next_row_++)->second.bytes());
  } else {
    const StoredList::Item& item = list_->items()[next_item_++];
    writer.u64(item.stamp);
    writer.raw(std::as_bytes(std::span(item.text)));
  }
  return true;
}

StoredList& ListDatabase::list() {
  SYNOD_CHECK(transaction_ != nullptr, "a node uses its database only in a transaction");
  return *transaction_;
}

absl::StatusOr<std::vector<HeadRow>> ListDatabase::open() {
  if (last_commit_ == nullptr) last_commit_ = std::make_shared<const StoredList>();
  std::vector<HeadRow> rows;
  for (const auto& [key, value] : last_commit_->rows) rows.push_back({key, value});
  return rows;
}

absl::Status ListDatabase::begin() {
  SYNOD_CHECK(transaction_ == nullptr, "transactions do not nest");
  transaction_ = std::make_shared<StoredList>(*last_commit_);
  return absl::OkStatus();
}

absl::Status ListDatabase::commit(std::span<const HeadRow> rows) {
  StoredList& changed = list();
  for (const auto& [key, value] : rows) {
    changed.rows[key] = value;
    if (value.size() == 0) changed.rows.erase(key);
  }
  last_commit_ = std::exchange(transaction_, nullptr);
  return absl::OkStatus();
}

absl::Status ListDatabase::clear() {
  list() = {};
  drop_staged();
  return absl::OkStatus();
}

absl::Status ListDatabase::restore(std::span<const std::byte> piece) {
  return add_piece_to(list(), piece);
}

absl::Status ListDatabase::stage(std::span<const std::byte> piece) {
  return add_piece_to(staged_, piece);
}

absl::Status ListDatabase::switch_to_staged() {
  list() = staged_;
  list().restored_rows.clear();
  return absl::OkStatus();
}

absl::Status ListDatabase::end_restore() {
  if (list().restored_rows.empty()) return absl::OkStatus();
  list().rows = std::exchange(list().restored_rows, {});
  last_commit_ = std::make_shared<const StoredList>(list());
  return absl::OkStatus();
}

absl::StatusOr<std::unique_ptr<DatabaseView>> ListDatabase::view() {
  return std::unique_ptr<DatabaseView>(std::make_unique<ListView>(last_commit_, sends_rows_));
}

}  // namespace synod::simulation
