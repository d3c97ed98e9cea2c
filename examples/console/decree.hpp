// The single decree on Synod's log: the first value that the log holds for an instance is that
// instance's value for good.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <span>
#include <string>

#include <synod/entry.hpp>
#include <synod/state_machine.hpp>

namespace console {

using Value = std::optional<std::string>;

// An entry of the log. One without a value only asks whether a value is chosen.
struct Decree {
  std::uint64_t instance = 0;  // `reset` starts the next one.
  Value value;

  [[nodiscard]] static Decree of(const synod::Entry& entry);
  [[nodiscard]] synod::Entry as_entry(synod::EntryId id) const;
};

class WriteOnce final : public synod::StateMachine {
 public:
  [[nodiscard]] Value value_of(std::uint64_t instance) const;

  synod::ApplyResult apply(synod::RoundNum round, const synod::Entry& entry) override;
  void skip(synod::RoundNum, const synod::Entry&, synod::SkipReason) override {}
  [[nodiscard]] std::shared_ptr<const synod::Cluster> cluster() const override { return nullptr; }
  [[nodiscard]] bool may_change_members() const override { return false; }
  // A proposer knows all earlier rounds before it proposes in the next one.
  [[nodiscard]] std::uint64_t concurrency() const override { return 1; }
  // The servers keep their whole log, so they need no snapshots.
  bool save(synod::Bytes&) const override { return false; }
  bool load(std::span<const std::byte>) override { return false; }
  void drop() override { values_.clear(); }

 private:
  std::map<std::uint64_t, std::string> values_;
};

}  // namespace console
