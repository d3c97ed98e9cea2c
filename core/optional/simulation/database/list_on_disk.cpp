#include "simulation/database/list_on_disk.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include <synod/hash.hpp>
#include <synod/simulation/list_state.hpp>

#include "simulation/database/list_database.hpp"

namespace synod::simulation {
namespace {

struct ListRecipe {
  std::uint64_t concurrency;
  ListState::MakeComponents components;
};

class DiskList final : public StateMachine {
 public:
  // `database` is null unless this object applies entries.
  DiskList(const ListRecipe& recipe, ListDatabase* database)
      : fields_(recipe.concurrency, recipe.components), database_(database) {}

  ApplyResult apply(RoundNum round, const Entry& entry) override {
    version_ = std::max(version_, version_of(entry).state);
    ApplyResult result = fields_.apply(round, entry);
    outcome_.reset();
    if (entry.kind == EntryKind::kState) outcome_ = entry.payload;
    add_to_database(fields_.take_items());
    return result;
  }
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override {
    fields_.skip(round, entry, reason);
  }
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override {
    return fields_.cluster();
  }
  [[nodiscard]] std::uint64_t concurrency() const override { return fields_.concurrency(); }
  [[nodiscard]] const Component* component(ComponentTag tag) const override {
    return fields_.component(tag);
  }
  [[nodiscard]] Duration shortest_timeout() const override { return fields_.shortest_timeout(); }
  [[nodiscard]] std::optional<std::uint64_t> digest() const override {
    return fields_.digest().value_or(0) ^ database_->list().digest();
  }
  [[nodiscard]] bool has_digest() const override { return true; }
  void set_version(StateVersion version) override { version_ = version; }
  [[nodiscard]] StateVersion version() const override { return version_; }
  bool save_outcome(Bytes& out) override {
    if (outcome_.has_value()) ByteWriter(out).raw(outcome_->bytes());
    return outcome_.has_value();
  }
  bool save(Bytes& out) const override { return fields_.save(out); }
  bool load(std::span<const std::byte> bytes) override { return fields_.load(bytes); }
  void drop() override { fields_.drop(); }

  // Leaves `previous` as it is, because the transaction may be repeated.
  [[nodiscard]] bool import(ListState& previous) {
    Bytes bytes;
    const std::unique_ptr<FrozenState> pieces = previous.freeze();
    for (; pieces->save_piece(bytes) == FrozenState::Next::kPiece; bytes.clear()) {
      if (!fields_.load_piece(bytes)) return false;
    }
    if (!previous.save(bytes) || !fields_.load(bytes)) return false;
    add_to_database(fields_.take_items());
    return true;
  }

 private:
  void add_to_database(std::vector<ListState::Item> items) {
    for (ListState::Item& item : items) {
      database_->list().add(StoredList::stamp_of(item.round, item.id), std::move(item.text));
    }
  }

  ListState fields_;
  ListDatabase* database_;
  StateVersion version_ = 0;
  std::optional<Payload> outcome_;
};

class DiskListType final : public DiskStateType {
 public:
  explicit DiskListType(ListRecipe recipe) : recipe_(std::move(recipe)) {}

  [[nodiscard]] std::unique_ptr<StateMachine> make(Database* database) const override {
    return std::make_unique<DiskList>(recipe_, static_cast<ListDatabase*>(database));
  }
  [[nodiscard]] std::unique_ptr<StateMachine> make_previous() const override {
    return std::make_unique<ListState>(recipe_.concurrency, recipe_.components);
  }
  [[nodiscard]] std::string create(StateMachine& /*state*/) const override { return {}; }
  [[nodiscard]] std::string import(StateMachine& state, StateMachine& previous) const override {
    const bool imported = static_cast<DiskList&>(state).import(static_cast<ListState&>(previous));
    return imported ? "" : "the list does not load";
  }
  StateMachine& mirror() override { return mirror_; }
  void echo(RoundNum /*round*/, const Entry& /*entry*/, const Payload& /*outcome*/) override {}

 private:
  ListRecipe recipe_;
  DiskList mirror_{recipe_, nullptr};
};

class ListOnDisk final : public StateOnDisk {
 public:
  explicit ListOnDisk(const SimulationOptions& options)
      : recipe_{options.concurrency, options.components}, sends_rows_(mix(options.seed) % 2 == 0) {}

  std::unique_ptr<DiskStateType> make_type() override {
    return std::make_unique<DiskListType>(recipe_);
  }
  std::unique_ptr<DatabaseFiles> make_files() override { return make_list_files(sends_rows_); }

 private:
  ListRecipe recipe_;
  bool sends_rows_;
};

}  // namespace

std::unique_ptr<StateOnDisk> make_list_on_disk(const SimulationOptions& options) {
  return std::make_unique<ListOnDisk>(options);
}

}  // namespace synod::simulation
