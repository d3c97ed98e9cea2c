// The replicated state. This class is all that Synod knows of the store.
#pragma once

#include <functional>
#include <optional>
#include <tuple>

#include <cereal/types/deque.hpp>
#include <cereal/types/map.hpp>
#include <cereal/types/string.hpp>
#include <cereal/types/utility.hpp>
#include <cereal/types/variant.hpp>
#include <cereal/types/vector.hpp>
#include <synod/decorations/membership.hpp>
#include <synod/state.hpp>

#include "store/batch.hpp"
#include "store/keys/databases.hpp"
#include "store/presence/presence.hpp"

namespace store {

class Store {
 public:
  using Entry = std::variant<Batch, Sweep, BatchV1, Report, Forget, Claim, Part, Configure>;
  using Outcome = Answer;
  // See docs/how-to/change-state.md. Version 0 is the store of Synod 0.2. From version 2 on, a
  // script that reaches a limit is undone.
  static constexpr synod::StateVersion kVersion = 2;
  [[nodiscard]] static synod::StateVersion version_of(const Entry& entry);
  void upgrade(synod::StateVersion to);

  // Belongs to the node, and is not replicated.
  struct Local {
    Listener* listener = nullptr;
    KeyTotals totals;  // Of all databases. Scripts count only as weight.
    Time time = 0;
    std::uint64_t work = 0;  // Of the entries that this process has applied.
    // The node applies many entries before it delivers their answers. This bounds its own replies.
    std::uint64_t node = 0;
    std::int64_t reply_room = INT64_MAX;
    std::array<KeyTotals, kDatabaseCount> databases = {};
    std::uint64_t scripts = 0;
    std::uint64_t script_milliseconds = kScriptMilliseconds;  // From version 2 on.
  };

  Answer apply(const synod::ApplyContext& context, const Entry& entry, Local& local);
  // For a batch without writes. A stale read never needs a sweep.
  [[nodiscard]] Answer read(const Batch& batch, bool is_stale, std::uint64_t seed) const;
  [[nodiscard]] std::optional<Type> type_of(std::size_t database, Text key) const;
  [[nodiscard]] bool has_changed(std::size_t database, const Watch& watch) const {
    return keys_[database].has_changed(watch, time_);
  }
  [[nodiscard]] const Presence& presence() const { return presence_; }
  // For the decoration verification. Each write updates it, so it reads no key.
  [[nodiscard]] std::uint64_t digest() const;

  // With this, operators can change the members.
  auto components() { return std::tie(members_); }

  // Snapshots: see docs/how-to/databases.md.
  using Piece = store::Piece;
  [[nodiscard]] std::function<std::optional<Piece>()> freeze(std::size_t piece_bytes = 128u << 10);
  void restore(const Piece& piece);
  void serialize(auto& archive, std::uint32_t /*version*/) {
    archive(time_, keys_[0]);
    if (synod::snapshot_version(archive) == 0) return;
    for (Keyspace& each : std::span(keys_).subspan(1)) archive(each);
    archive(version_, presence_);
    if (synod::snapshot_version(archive) >= 2) archive(settings_);
  }
  void on_loaded(Local& local) const;

 private:
  using Context = synod::ApplyContext;
  Answer run(const Batch& batch, Local& local, const Context& context);
  Answer run(const BatchV1& entry, Local& local, const Context& context);
  Answer run(const Sweep& sweep, Local& local, const Context& context);
  Answer run(const Report& report, Local& local, const Context& context);
  Answer run(const Forget& forget, Local& local, const Context& context);
  Answer run(const Claim& claim, Local& local, const Context& context);
  Answer run(const Part& part, Local& local, const Context& context);
  Answer run(const Configure& settings, Local& local, const Context& context);
  void erase_expired(std::size_t count_max);
  void show_to(Local& local) const;

  Databases keys_;
  Time time_ = 0;  // The highest time of any entry so far, unless a Sweep has set it back.
  synod::Membership members_;
  Presence presence_;
  Configure settings_;
  synod::StateVersion version_ = 0;  // For reads.
  std::size_t restored_database_ = 0;
};

}  // namespace store
