// File: list_state.hpp
//
// A state machine for simulations that keeps a list of what it applied, and can be told by an entry
// to change the cluster and the window.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include <synod/detail/component_set.hpp>
#include <synod/state_machine.hpp>

namespace synod::simulation {

// An entry whose text is a command changes the members or the window that the state wants. An
// invalid command is an ordinary item.
class ListState final : public StateMachine {
 public:
  struct Item {
    RoundNum round;
    EntryId id;
    std::string text;
    friend bool operator==(const Item&, const Item&) = default;
  };

  using MakeComponents = std::function<std::vector<std::unique_ptr<Component>>()>;

  // If a component wants members or a window, the commands no longer change them.
  explicit ListState(std::uint64_t concurrency = 1, MakeComponents components = nullptr);

  // "members 1 2*3 4 quorums 3/2": ids, weights other than 1, a policy other than the majority.
  [[nodiscard]] static std::string command(const Cluster& cluster);
  // "window 8"
  [[nodiscard]] static std::string command(std::uint64_t concurrency);

  ApplyResult apply(RoundNum round, const Entry& entry) override;
  void skip(RoundNum round, const Entry& entry, SkipReason reason) override;
  // Null before the first change.
  [[nodiscard]] std::shared_ptr<const Cluster> cluster() const override {
    std::shared_ptr<const Cluster> wanted = components_.cluster();
    return wanted != nullptr ? wanted : cluster_;
  }
  [[nodiscard]] std::uint64_t concurrency() const override {
    return components_.concurrency().value_or(window_);
  }
  [[nodiscard]] const Component* component(ComponentTag tag) const override {
    return components_.find(tag);
  }
  [[nodiscard]] Duration shortest_timeout() const override {
    return components_.shortest_timeout();
  }
  [[nodiscard]] std::optional<std::uint64_t> digest() const override;
  [[nodiscard]] bool has_digest() const override { return true; }
  [[nodiscard]] const OutcomeSums* outcome_sums() const override { return &sums_; }
  // The text of the entry, so that an answer shows whose outcome it is.
  bool save_outcome(Bytes& out) override;
  bool save(Bytes& out) const override;
  // Each item is a piece.
  [[nodiscard]] std::unique_ptr<FrozenState> freeze() override;
  bool load_piece(std::span<const std::byte> bytes) override;
  bool load(std::span<const std::byte> bytes) override;
  void drop() override;
  bool reset() override;

  [[nodiscard]] RoundNum applied() const { return applied_; }
  [[nodiscard]] const std::vector<Item>& items() const { return items_; }
  // For a state that keeps them elsewhere.
  [[nodiscard]] std::vector<Item> take_items() { return std::exchange(items_, {}); }

 private:
  void obey(std::string_view text);
  void make_components();

  std::uint64_t initial_;
  std::uint64_t window_;
  RoundNum applied_;
  std::shared_ptr<const Cluster> cluster_;
  std::vector<Item> items_;
  OutcomeSums sums_;
  MakeComponents make_components_;
  std::vector<std::unique_ptr<Component>> owned_;
  ComponentSet components_;  // Empty between drop() and load().
};

}  // namespace synod::simulation
