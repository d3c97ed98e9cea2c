// The decoration that keeps one node within its machine's budget of memory.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string_view>

#include <absl/functional/any_invocable.h>

#include <synod/decoration.hpp>
#include <synod/detail/lifetime.hpp>

#include "groups/memory/memory_budget.hpp"

namespace synod::groups {

// Reports somewhat more than the node holds, so that most hooks only compare numbers. It sends
// nothing, so a resting node rests on.
//
// A change of members fills a whole window with no-ops. If the node rests soon afterwards, it gives
// up its applied entries, and so returns to its earlier size.
class BudgetShare final : public Decoration, private MemoryBudget::Holder {
 public:
  // Runs the work on the node's strand, never inside the call. Any thread may call it.
  using Post = std::function<void(absl::AnyInvocable<void()>)>;

  BudgetShare(std::shared_ptr<MemoryBudget> budget, GroupId group, Post post);
  ~BudgetShare() override { leave(); }
  BudgetShare(const BudgetShare&) = delete;
  BudgetShare& operator=(const BudgetShare&) = delete;

  [[nodiscard]] std::string_view name() const override { return "groups/memory"; }
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  void before_appends(std::uint64_t bytes) override { look(bytes); }
  [[nodiscard]] Timestamp deadline() const override { return trim_at_; }
  void on_deadline(DecorationContext& context) override;
  void on_shut_down(DecorationContext& /*context*/) override { leave(); }
  [[nodiscard]] bool ignores_entries(EntryStage /*stage*/) const override { return true; }
  [[nodiscard]] bool wants_votes() const override { return false; }

 private:
  void ask_to_release() override { post(&BudgetShare::release); }
  void ask_for_snapshot() override { post(&BudgetShare::take_snapshot); }

  void post(void (BudgetShare::*method)());
  // `coming` is about to be added to what the node holds.
  void look(std::uint64_t coming);
  void release();
  void end_release();
  void end_trim();
  void take_snapshot();
  void leave();

  const std::shared_ptr<MemoryBudget> budget_;
  const GroupId group_;
  const Post post_;
  Lifetime lifetime_;
  DecorationContext* context_ = nullptr;  // Null unless the node runs.
  std::uint64_t reported_ = 0;
  RoundNum seen_;                       // The last round that it was shown.
  std::uint64_t applied_ = 0;           // Bytes of entries since the last report.
  std::optional<std::uint64_t> limit_;  // As the node has it; empty after a release.
  Timestamp trim_at_ = Timestamp::max();
  std::uint32_t trim_looks_ = 0;  // So many are left, before a busy node keeps its entries.
  bool is_releasing_ = false;
  bool is_taking_snapshot_ = false;
};

}  // namespace synod::groups
