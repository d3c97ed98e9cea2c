// Passes everything on to a database, makes calls fail, and compares each commit with the copy that
// never crashes.
#pragma once

#include <functional>
#include <memory>

#include "simulation/check/crash_report.hpp"
#include "simulation/database/reference_copy.hpp"
#include "simulation/database/simulated_database.hpp"

namespace synod::simulation {

// For one life of a node.
class WatchedDatabase final : public Database {
 public:
  using OnOpen = std::function<void(const HeadRows&)>;

  // The references must outlive this object.
  WatchedDatabase(SimulatedDatabase& files, ReferenceCopy& reference, Checker& checker, NodeId node,
                  OnOpen on_open)
      : files_(files),
        database_(files.connect()),
        reference_(reference),
        checker_(checker),
        node_(node),
        on_open_(std::move(on_open)) {}
  ~WatchedDatabase() override;
  WatchedDatabase(const WatchedDatabase&) = delete;
  WatchedDatabase& operator=(const WatchedDatabase&) = delete;

  // The result gives the states of `type` the database behind a WatchedDatabase.
  [[nodiscard]] static std::unique_ptr<DiskStateType> fit(std::unique_ptr<DiskStateType> type);
  // The same for a view.
  [[nodiscard]] static DatabaseView& behind(DatabaseView& view);

  absl::StatusOr<std::vector<HeadRow>> open() override;
  absl::Status begin() override;
  absl::Status commit(std::span<const HeadRow> rows) override;
  void roll_back() override;
  [[nodiscard]] absl::Status trouble() const override;
  absl::Status clear() override;
  absl::Status restore(std::span<const std::byte> piece) override;
  absl::Status end_restore() override;
  absl::Status sync() override;
  absl::StatusOr<std::unique_ptr<DatabaseView>> view() override;
  [[nodiscard]] absl::Status known_damage() const override;
  [[nodiscard]] bool can_scrub() const override {
    return files_.damage() != SimulatedDatabase::Damage::kNone;
  }
  absl::StatusOr<std::uint64_t> scrub(std::uint64_t bytes) override;
  [[nodiscard]] bool can_stage() const override { return database_->can_stage(); }
  absl::Status stage(std::span<const std::byte> piece) override;
  void drop_staged() override { database_->drop_staged(); }
  absl::Status switch_to_staged() override;
  [[nodiscard]] std::uint64_t bytes_kept_for_views() const override {
    return files_.bytes_kept_for_views;
  }
  void set_format(std::uint8_t format) override { database_->set_format(format); }
  void begin_entry(RoundNum round, bool is_migration) override {
    database_->begin_entry(round, is_migration);
    CrashReport::enter_apply(round);
  }
  bool end_entry() override {
    CrashReport::leave_apply();
    return database_->end_entry();
  }
  std::uint64_t hash_of_writes() override { return database_->hash_of_writes(); }

 private:
  class View;
  class Type;

  // Fails, or calls `call`.
  template <class Call>
  absl::Status attempt(DatabaseCall kind, Call call);
  void compare(ReferenceCopy::After after);
  void report(const std::string& what) const;

  SimulatedDatabase& files_;
  std::unique_ptr<Database> database_;
  ReferenceCopy& reference_;
  Checker& checker_;
  NodeId node_;
  OnOpen on_open_;
  HeadRows rows_;  // Of the last commit.
  bool is_in_transaction_ = false;
  bool has_cleared_ = false;      // In this transaction.
  mutable absl::Status trouble_;  // The same.
  bool is_restoring_ = false;     // Up to the next commit with a state.
  std::uint64_t views_ = 0;
};

}  // namespace synod::simulation
