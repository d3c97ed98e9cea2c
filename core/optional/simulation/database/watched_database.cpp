#include "simulation/database/watched_database.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>
#include <synod/detail/state_store.hpp>

#include "disk/row_seal.hpp"

namespace synod::simulation {

class WatchedDatabase::View final : public DatabaseView {
 public:
  View(WatchedDatabase& owner, std::unique_ptr<DatabaseView> view)
      : owner_(owner), view_(std::move(view)) {
    ++owner_.views_;
  }
  ~View() override { --owner_.views_; }
  View(const View&) = delete;
  View& operator=(const View&) = delete;

  [[nodiscard]] DatabaseView& behind() { return *view_; }

  absl::StatusOr<Payload> row(std::uint64_t key) override {
    const absl::Status status = owner_.files_.attempt(DatabaseCall::kRow);
    return status.ok() ? view_->row(key) : status;
  }
  absl::StatusOr<bool> next_piece(Bytes& out) override {
    const absl::Status status = owner_.files_.attempt(DatabaseCall::kNextPiece);
    absl::StatusOr<bool> has_more = status.ok() ? view_->next_piece(out) : status;
    if (has_more.value_or(true)) return has_more;
    // All pieces together have all bytes.
    const absl::Status damage = owner_.files_.meet_damage(1);
    return damage.ok() ? has_more : damage;
  }
  absl::StatusOr<std::uint64_t> digest() override { return view_->digest(); }
  [[nodiscard]] absl::Status trouble() const override { return view_->trouble(); }

 private:
  WatchedDatabase& owner_;
  std::unique_ptr<DatabaseView> view_;
};

class WatchedDatabase::Type final : public DiskStateType {
 public:
  explicit Type(std::unique_ptr<DiskStateType> type) : type_(std::move(type)) {}

  [[nodiscard]] std::unique_ptr<StateMachine> make(Database* database) const override {
    auto* const watched = static_cast<WatchedDatabase*>(database);
    return type_->make(watched != nullptr ? watched->database_.get() : nullptr);
  }
  [[nodiscard]] std::unique_ptr<StateMachine> make_previous() const override {
    return type_->make_previous();
  }
  [[nodiscard]] std::string create(StateMachine& state) const override {
    return type_->create(state);
  }
  [[nodiscard]] std::string import(StateMachine& state, StateMachine& previous) const override {
    return type_->import(state, previous);
  }
  StateMachine& mirror() override { return type_->mirror(); }
  void echo(RoundNum round, const Entry& entry, const Payload& outcome) override {
    type_->echo(round, entry, outcome);
  }

 private:
  std::unique_ptr<DiskStateType> type_;
};

std::unique_ptr<DiskStateType> WatchedDatabase::fit(std::unique_ptr<DiskStateType> type) {
  return std::make_unique<Type>(std::move(type));
}

DatabaseView& WatchedDatabase::behind(DatabaseView& view) {
  return static_cast<View&>(view).behind();
}

WatchedDatabase::~WatchedDatabase() {
  SYNOD_CHECK(views_ == 0, "a node destroys its views before their database");
}

template <class Call>
absl::Status WatchedDatabase::attempt(DatabaseCall kind, Call call) {
  const absl::Status status = files_.attempt(kind);
  return status.ok() ? call() : status;
}

void WatchedDatabase::report(const std::string& what) const {
  checker_.violation("I25", "node " + to_string(node_) + " " + what);
}

void WatchedDatabase::compare(ReferenceCopy::After after) {
  if (!rows_.contains(kFieldsRow) || files_.is_foreign()) return;
  const absl::StatusOr<std::unique_ptr<DatabaseView>> view = database_->view();
  const absl::StatusOr<std::uint64_t> digest = view.ok() ? (*view)->digest() : view.status();
  if (!digest.ok()) return report("cannot read its database: " + digest.status().ToString());
  reference_.compare(node_, after, rows_, *digest);
}

absl::StatusOr<std::vector<HeadRow>> WatchedDatabase::open() {
  if (absl::Status status = files_.attempt(DatabaseCall::kOpen); !status.ok()) return status;
  absl::StatusOr<std::vector<HeadRow>> rows = database_->open();
  if (!rows.ok()) return rows;
  if (!files_.meet_damage(0.1).ok()) rows->clear();
  // Damage that the seal misses shows in the comparison.
  if (!disk::has_broken_seal(*rows)) {
    for (const auto& [key, value] : *rows) rows_[key] = value;
  } else if (!files_.may_not_fit) {
    report("finds its rows damaged, and no fault has touched them");
  }
  compare(ReferenceCopy::After::kOpen);
  on_open_(rows_);
  return rows;
}

absl::Status WatchedDatabase::begin() {
  if (files_.is_foreign()) report("changes a database that is not its own");
  trouble_ = absl::OkStatus();
  absl::Status status = attempt(DatabaseCall::kBegin, [this] { return database_->begin(); });
  is_in_transaction_ = status.ok();
  return status;
}

absl::Status WatchedDatabase::commit(std::span<const HeadRow> rows) {
  if (!trouble_.ok()) report("commits a transaction in which a call has failed");
  absl::Status status = attempt(DatabaseCall::kCommit, [&] {
    files_.before_commit();
    return database_->commit(rows);
  });
  if (!status.ok()) return status;
  is_in_transaction_ = false;
  // Like a write-ahead log, which starts again only without a view.
  constexpr std::uint64_t kBytesOfCommit = 64;
  files_.bytes_kept_for_views = views_ > 0 ? files_.bytes_kept_for_views + kBytesOfCommit : 0;
  if (std::exchange(has_cleared_, false)) {
    rows_.clear();
    is_restoring_ = is_restoring_ && std::ranges::contains(rows, kFieldsRow, &HeadRow::key);
    files_.cleared();
    // The node has emptied a wrong database, because it could not mark it.
    if (rows.empty() && files_.has_failed) files_.may_not_fit = true;
  }
  for (const auto& [key, value] : rows) {
    rows_[key] = value;
    if (value.size() == 0) rows_.erase(key);
  }
  compare(is_restoring_ ? ReferenceCopy::After::kRestore : ReferenceCopy::After::kEntries);
  is_restoring_ = is_restoring_ && !rows_.contains(kFieldsRow);
  return status;
}

void WatchedDatabase::roll_back() {
  database_->roll_back();
  has_cleared_ = false;
  trouble_ = absl::OkStatus();
  if (std::exchange(is_in_transaction_, false)) compare(ReferenceCopy::After::kRollBack);
}

absl::Status WatchedDatabase::trouble() const {
  if (trouble_.ok() && is_in_transaction_) trouble_ = files_.attempt(DatabaseCall::kQuery);
  return trouble_.ok() ? database_->trouble() : trouble_;
}

absl::Status WatchedDatabase::clear() {
  has_cleared_ = true;
  return attempt(DatabaseCall::kClear, [this] { return database_->clear(); });
}

absl::Status WatchedDatabase::restore(std::span<const std::byte> piece) {
  return attempt(DatabaseCall::kRestore, [&] { return database_->restore(piece); });
}

absl::Status WatchedDatabase::end_restore() {
  is_restoring_ = true;
  return attempt(DatabaseCall::kEndRestore, [this] {
    files_.before_commit();
    return database_->end_restore();
  });
}

absl::Status WatchedDatabase::stage(std::span<const std::byte> piece) {
  return attempt(DatabaseCall::kRestore, [&] { return database_->stage(piece); });
}

absl::Status WatchedDatabase::switch_to_staged() {
  has_cleared_ = is_restoring_ = true;
  return attempt(DatabaseCall::kEndRestore, [this] { return database_->switch_to_staged(); });
}

absl::Status WatchedDatabase::sync() {
  absl::Status status = attempt(DatabaseCall::kSync, [this] { return database_->sync(); });
  if (status.ok()) files_.synced();
  if (status.ok() && known_damage().ok()) files_.soundly_synced_to = round_of(rows_);
  return status;
}

absl::Status WatchedDatabase::known_damage() const {
  const bool is_found = files_.damage() == SimulatedDatabase::Damage::kFound;
  return is_found ? files_.meet_damage(1) : database_->known_damage();
}

absl::StatusOr<std::uint64_t> WatchedDatabase::scrub(std::uint64_t bytes) {
  if (absl::Status damage = files_.meet_damage(0.3); !damage.ok()) return damage;
  return bytes;
}

absl::StatusOr<std::unique_ptr<DatabaseView>> WatchedDatabase::view() {
  if (absl::Status status = files_.attempt(DatabaseCall::kView); !status.ok()) return status;
  absl::StatusOr<std::unique_ptr<DatabaseView>> view = database_->view();
  if (!view.ok()) return view;
  return std::unique_ptr<DatabaseView>(std::make_unique<View>(*this, *std::move(view)));
}

}  // namespace synod::simulation
