// The decorations of a node, and the order in which their hooks are called.
#pragma once

#include <cstddef>
#include <memory>
#include <vector>

#include <synod/decoration.hpp>
#include <synod/detail/whereabouts.hpp>

namespace synod {

// Offers requests from the last decoration to the first; calls all other hooks from first to last.
// The place of a decoration is the number of those that were added before it.
class Hooks {
 public:
  struct Taker {
    AppendVerdict verdict = AppendVerdict::kProceed;
    std::size_t place = 0;  // Of the decoration that holds or took the append.

    friend bool operator==(const Taker&, const Taker&) = default;
  };

  Hooks() = default;
  explicit Hooks(WatchedNode* watched) : watched_(watched) {}

  void reserve(std::size_t decorations) { hooks_.reserve(decorations); }
  void add(std::unique_ptr<Decoration> decoration, std::unique_ptr<DecorationContext> context);
  [[nodiscard]] std::size_t size() const { return hooks_.size(); }

  [[nodiscard]] std::unique_ptr<Voter> wrap(std::unique_ptr<Voter> voter);
  void start();
  // Does nothing before start(), or a second time.
  void shut_down();

  // Whether any decoration wants each entry, and would not ignore them now.
  [[nodiscard]] bool want_each_entry(EntryStage stage) const {
    return !attentive_.empty() && one_heeds(stage);
  }

  [[nodiscard]] bool want_votes() const { return want_votes_; }

  // Unless the event `is_for_all`, only the decorations that want each entry see it.
  void show(const Event& event, bool is_for_all = true) {
    const ThreadMark mark(watched_, StallPlace::kHook);
    for (std::size_t place = 0; place < hooks_.size(); ++place) {
      const Hook& hook = hooks_[place];
      if (!is_for_all && !hook.wants_each_entry) continue;
      mark.move_to(StallPlace::kHook, place);
      hook.decoration->on_event(*hook.context, event);
    }
  }
  // Delivers to the decoration with the note's name, if there is one.
  void deliver(NodeId from, const protocol::Note& note);
  // Calls Decoration::before_appends().
  void announce(std::uint64_t bytes);
  [[nodiscard]] bool want_announcements() const { return !attentive_.empty(); }
  // Offers the append to the decorations before the place `below`, until one holds or takes it.
  [[nodiscard]] Taker offer(const AppendRequest& request, std::size_t below);
  // Offers the read to the decorations, until one serves or takes it.
  [[nodiscard]] ReadVerdict offer(ReadRequest& request);

  [[nodiscard]] Timestamp deadline() const;
  void run_deadlines(Timestamp now);

 private:
  struct Hook {
    std::unique_ptr<Decoration> decoration;
    std::unique_ptr<DecorationContext> context;
    bool wants_each_entry = true;
  };

  // Calls `call(decoration, context)` from first to last.
  template <class Call>
  void call_each(Call call) {
    const ThreadMark mark(watched_, StallPlace::kHook);
    for (std::size_t place = 0; place < hooks_.size(); ++place) {
      mark.move_to(StallPlace::kHook, place);
      call(*hooks_[place].decoration, *hooks_[place].context);
    }
  }
  [[nodiscard]] bool one_heeds(EntryStage stage) const;

  WatchedNode* watched_ = nullptr;
  std::vector<Hook> hooks_;
  std::vector<std::size_t> attentive_;  // The places of those that want each entry.
  bool want_votes_ = false;
  bool are_running_ = false;
};

}  // namespace synod
