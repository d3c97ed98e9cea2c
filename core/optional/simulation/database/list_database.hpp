// The database of the built-in state on disk: a list of texts, in memory.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include <synod/hash.hpp>
#include <synod/simulation/detail/state_on_disk.hpp>

namespace synod::simulation {

// The content of a commit, or of an open transaction. Copies share their items.
class StoredList {
 public:
  struct Item {
    std::uint64_t stamp = 0;  // Of its round and its id.
    std::string text;
    std::uint64_t digest = 0;  // Of the list up to here.
  };

  [[nodiscard]] static std::uint64_t stamp_of(RoundNum round, const EntryId& id) {
    return hash_of(id) + round.value();
  }
  void add(std::uint64_t stamp, std::string text);
  [[nodiscard]] std::span<const Item> items() const { return {items_->data(), size_}; }
  [[nodiscard]] std::uint64_t digest() const { return size_ == 0 ? 0 : items().back().digest; }

  std::map<std::uint64_t, Payload> rows;
  std::map<std::uint64_t, Payload> restored_rows;  // They replace `rows` in end_restore().

 private:
  std::shared_ptr<std::vector<Item>> items_ = std::make_shared<std::vector<Item>>();
  std::size_t size_ = 0;  // The later items belong to another copy.
};

class ListView final : public DatabaseView {
 public:
  ListView(std::shared_ptr<const StoredList> list, bool sends_rows)
      : list_(std::move(list)), next_row_(sends_rows ? list_->rows.begin() : list_->rows.end()) {}

  [[nodiscard]] const StoredList& list() const { return *list_; }

  absl::StatusOr<Payload> row(std::uint64_t key) override;
  absl::StatusOr<bool> next_piece(Bytes& out) override;
  absl::StatusOr<std::uint64_t> digest() override { return list_->digest(); }
  [[nodiscard]] absl::Status trouble() const override { return absl::OkStatus(); }

 private:
  std::shared_ptr<const StoredList> list_;
  std::map<std::uint64_t, Payload>::const_iterator next_row_;
  std::size_t next_item_ = 0;
};

// It aborts if a node breaks the contract of Database.
class ListDatabase final : public Database {
 public:
  // `last_commit` must outlive this object. With `sends_rows`, the pieces contain the rows, and
  // end_restore() makes them the database at once, as one that replaces its file does.
  ListDatabase(std::shared_ptr<const StoredList>& last_commit, bool sends_rows)
      : last_commit_(last_commit), sends_rows_(sends_rows) {}

  // Requires: a transaction is open.
  [[nodiscard]] StoredList& list();

  absl::StatusOr<std::vector<HeadRow>> open() override;
  absl::Status begin() override;
  absl::Status commit(std::span<const HeadRow> rows) override;
  void roll_back() override { transaction_.reset(); }
  [[nodiscard]] absl::Status trouble() const override { return absl::OkStatus(); }
  absl::Status clear() override;
  absl::Status restore(std::span<const std::byte> piece) override;
  absl::Status end_restore() override;
  absl::Status sync() override { return absl::OkStatus(); }
  absl::StatusOr<std::unique_ptr<DatabaseView>> view() override;
  [[nodiscard]] bool can_stage() const override { return true; }
  absl::Status stage(std::span<const std::byte> piece) override;
  void drop_staged() override { staged_ = {}; }
  absl::Status switch_to_staged() override;

 private:
  std::shared_ptr<const StoredList>& last_commit_;
  bool sends_rows_;
  std::shared_ptr<StoredList> transaction_;
  StoredList staged_;
};

[[nodiscard]] std::unique_ptr<DatabaseFiles> make_list_files(bool sends_rows);

}  // namespace synod::simulation
