// Uses leases, the window and priorities in a simulated node.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <vector>

#include <synod/decorations/ensure_leadership.hpp>
#include <synod/decorations/leases.hpp>
#include <synod/decorations/recommended.hpp>
#include <synod/decorations/window.hpp>

namespace synod::simulation::tool {

// Plays an application and an operator at its node, for the first seconds of each life.
class Clerk final : public Decoration {
 public:
  explicit Clerk(const DecorationList& others) {
    for (const auto& each : others) desk_->decorations.push_back(each.get());
    for (Decoration* const each : desk_->decorations) {
      if (auto* const found = dynamic_cast<EnsureLeadership*>(each)) leadership_ = found;
    }
  }
  ~Clerk() override { desk_->decorations.clear(); }

  std::string_view name() const override { return "clerk"; }
  void on_start(DecorationContext& context) override {
    desk_->context = &context;
    due_ = context.now();
  }
  Timestamp deadline() const override { return due_; }
  void on_deadline(DecorationContext& context) override {
    using namespace std::chrono_literals;
    Prng& prng = context.prng();
    due_ = --errands_ > 0 ? context.now().after(prng.between(10ms, 600ms)) : Timestamp::max();
    const std::string till = "till" + std::to_string(prng.below(2));
    const auto ignore = [](const auto&) {};
    const std::uint64_t errand = errands_ > 0 ? prng.below(6) : 0;
    if (errand == 0) {
      held_.release();
      leadership_->set_options({});  // The simulator expects no hand-over in the final calm.
    } else if (errand == 1) {
      const std::uint64_t least = 1 + prng.below(4);  // The order of arguments is the compiler's.
      desk_->call(&WindowControl::set, ignore, WindowBounds(least, 4 + prng.below(9)));
    } else if (errand == 2) {
      leadership_->set_options(
          {.priorities = {{NodeId(1 + prng.below(3)), 1}}, .probation = 100ms});
    } else {
      const auto keep = [this](absl::StatusOr<Lease> lease) {
        if (lease.ok() && errands_ > 0) held_ = *std::move(lease);
      };
      desk_->call(&Leaser::take, keep, till, LeaseOptions(1s, prng.below(2) * 2s),
                  std::shared_ptr<NodeLink>(desk_));
    }
  }

 private:
  // Calls at once: the decorations only queue their requests.
  struct Desk final : NodeLink {
    Timestamp now() const override { return context->now(); }
    void run(absl::AnyInvocable<void(absl::StatusOr<Decorations>)> work) override {
      if (!decorations.empty()) work(Decorations(decorations));
    }
    DecorationContext* context = nullptr;
    std::vector<Decoration*> decorations;
  };

  std::shared_ptr<Desk> desk_ = std::make_shared<Desk>();
  EnsureLeadership* leadership_ = nullptr;
  Lease held_;
  int errands_ = 12;
  Timestamp due_ = Timestamp::max();
};

}  // namespace synod::simulation::tool
