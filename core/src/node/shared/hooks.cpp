#include "node/shared/hooks.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>

#include "node/shared/marked_voter.hpp"

namespace synod {

void Hooks::add(std::unique_ptr<Decoration> decoration,
                std::unique_ptr<DecorationContext> context) {
  const bool wants_each_entry = decoration->wants_each_entry();
  if (wants_each_entry) attentive_.push_back(hooks_.size());
  want_votes_ = want_votes_ || decoration->wants_votes();
  hooks_.push_back({std::move(decoration), std::move(context), wants_each_entry});
}

std::unique_ptr<Voter> Hooks::wrap(std::unique_ptr<Voter> voter) {
  for (Hook& hook : hooks_) {
    voter = hook.decoration->wrap_voter(std::move(voter));
    SYNOD_CHECK(voter != nullptr, "Decoration::wrap_voter() must not return null.");
  }
  // The replica recognises the default voter, and does not ask it about each entry.
  const Voter& outermost = *voter;
  if (watched_ == nullptr || typeid(outermost) == typeid(IndiscriminateVoter)) return voter;
  return std::make_unique<MarkedVoter>(std::move(voter), *watched_);
}

void Hooks::start() {
  are_running_ = true;
  call_each([](Decoration& each, DecorationContext& context) { each.on_start(context); });
}

void Hooks::shut_down() {
  if (!std::exchange(are_running_, false)) return;
  call_each([](Decoration& each, DecorationContext& context) { each.on_shut_down(context); });
}

bool Hooks::one_heeds(EntryStage stage) const {
  return std::ranges::any_of(attentive_, [&](std::size_t place) {
    const ThreadMark mark(watched_, StallPlace::kHook, place);
    return !hooks_[place].decoration->ignores_entries(stage);
  });
}

void Hooks::announce(std::uint64_t bytes) {
  const ThreadMark mark(watched_, StallPlace::kHook);
  for (const std::size_t place : attentive_) {
    mark.move_to(StallPlace::kHook, place);
    hooks_[place].decoration->before_appends(bytes);
  }
}

void Hooks::deliver(NodeId from, const protocol::Note& note) {
  for (std::size_t place = 0; place < hooks_.size(); ++place) {
    Hook& hook = hooks_[place];
    if (hook.decoration->name() == note.name) {
      const ThreadMark mark(watched_, StallPlace::kHook, place);
      hook.decoration->on_message(*hook.context, from, note.bytes.bytes());
      return;
    }
  }
}

Hooks::Taker Hooks::offer(const AppendRequest& request, std::size_t below) {
  const ThreadMark mark(watched_, StallPlace::kHook);
  for (std::size_t place = below; place-- > 0;) {
    Hook& hook = hooks_[place];
    if (!hook.wants_each_entry) continue;
    mark.move_to(StallPlace::kHook, place);
    const AppendVerdict verdict = hook.decoration->on_append(*hook.context, request);
    if (verdict != AppendVerdict::kProceed) return {verdict, place};
  }
  return {};
}

ReadVerdict Hooks::offer(ReadRequest& request) {
  const ThreadMark mark(watched_, StallPlace::kHook);
  for (std::size_t place = hooks_.size(); place-- > 0;) {
    mark.move_to(StallPlace::kHook, place);
    Hook& hook = hooks_[place];
    const ReadVerdict verdict = hook.decoration->on_read(*hook.context, request);
    if (verdict != ReadVerdict::kProceed) return verdict;
  }
  return ReadVerdict::kProceed;
}

Timestamp Hooks::deadline() const {
  Timestamp earliest = Timestamp::max();
  for (const Hook& hook : hooks_) earliest = std::min(earliest, hook.decoration->deadline());
  return earliest;
}

void Hooks::run_deadlines(Timestamp now) {
  call_each([now](Decoration& each, DecorationContext& context) {
    if (each.deadline() <= now) each.on_deadline(context);
  });
}

}  // namespace synod
