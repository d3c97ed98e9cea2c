#include <algorithm>
#include <bit>
#include <string>

#include <absl/strings/numbers.h>

#include <synod/component_access.hpp>
#include <synod/decorations/window.hpp>

#include "window_entry.hpp"

namespace synod {
namespace {

// "64" or "16..4096".
std::optional<WindowBounds> parse_bounds(const std::string& word) {
  const std::size_t dots = word.find("..");
  WindowBounds bounds;
  const bool is_read =
      absl::SimpleAtoi(word.substr(0, dots), &bounds.min) &&
      absl::SimpleAtoi(dots == std::string::npos ? word : word.substr(dots + 2), &bounds.max);
  return is_read ? std::optional(bounds) : std::nullopt;
}

}  // namespace

void WindowControl::set(WindowBounds bounds, absl::AnyInvocable<void(absl::Status)> done) {
  if (!bounds.is_valid()) {
    return done(absl::InvalidArgumentError("a window has 1 to " +
                                           std::to_string(WindowBounds::kMax) +
                                           " rounds, and its lower bound comes first"));
  }
  auto append = [context = context_, bounds,
                 done = std::move(done)](const absl::StatusOr<const Window*>& found) mutable {
    if (!found.ok()) return done(found.status());
    AppendRequest request = append_to<Window>(window::Change(bounds));
    request.done = [done = std::move(done)](const auto& result) mutable { done(result.status()); };
    context->append(std::move(request));
  };
  read_component<Window>(context_, std::move(append));
}

// --- Adapting ------------------------------------------------------------------------------------

void WindowControl::on_event(DecorationContext& context, const Event& event) {
  if (may_change<Window>(event)) {
    const Window* const state = context.component<Window>();
    adapts_ = state != nullptr && state->bounds().min < state->bounds().max;
    if (adapts_) applied_ = context.replica().applied;
  }
  if (std::holds_alternative<MandateWon>(event)) on_mandate();
  if (!adapts_ || context_ == nullptr) return;
  if (const auto* const applied = std::get_if<Applied>(&event)) {
    applied_ = applied->placed.round;
  } else if (const auto* const directive = std::get_if<Directive>(&event)) {
    const bool proposes = directive->kind == DirectiveKind::kAccept && context.leader().is_self();
    if (proposes) on_proposal(directive->round);
  }
}

void WindowControl::on_mandate() {
  peak_ = 0;
  if (context_ == nullptr || !options_.initial.has_value()) return;
  const Window* const state = context_->component<Window>();
  if (state == nullptr || !options_.initial->is_valid()) {
    return context_->warn("the initial window has no effect: it needs bounds from 1 to " +
                          std::to_string(WindowBounds::kMax) +
                          ", and a synod::Window in the state");
  }
  if (state->concurrency().has_value()) return;
  append_as_leader(append_to<Window>(window::Change(window::Initial{*options_.initial})));
}

void WindowControl::append_as_leader(AppendRequest request) {
  request.importance = Importance::kMaintainLeadership;
  request.retry = do_not_retry();
  request.done = [this](const auto&) { is_appending_ = false; };
  is_appending_ = true;
  context_->append(std::move(request));
}

// By Little's law, the number of rounds under way is their rate times their delay.
void WindowControl::on_proposal(RoundNum last) {
  if (peak_ == 0) peak_since_ = context_->now();
  peak_ = std::max({peak_, last.above(applied_), std::uint64_t{1}});
  adapt_at_ = std::min(adapt_at_, context_->now().after(options_.interval));
}

void WindowControl::on_deadline(DecorationContext& context) {
  adapt_at_ = Timestamp::max();
  const Window* const state = context.component<Window>();
  if (context_ == nullptr || !adapts_ || is_appending_ || peak_ == 0 || state == nullptr) return;
  const ReplicaView view = context.replica();
  peak_ = std::max(peak_, view.rounds_in_flight + view.queued_appends);
  // Twice the peak leaves room to see that the load grows.
  const std::uint64_t needed = std::bit_ceil(2 * peak_);
  const bool is_period_over = context.now() >= peak_since_.after(options_.shrink_after);
  if (is_period_over) peak_ = 0;
  const bool should_change =
      needed > view.concurrency || (is_period_over && 2 * needed <= view.concurrency);
  const std::uint64_t rounds = std::clamp(needed, state->bounds().min, state->bounds().max);
  if (!should_change || rounds == view.concurrency) return;
  append_as_leader(append_to<Window>(window::Change(window::Adapt{rounds})));
}

// --- Commands ------------------------------------------------------------------------------------

std::vector<std::string_view> WindowControl::commands() const { return {"window [N | MIN..MAX]"}; }

void WindowControl::on_command(Command command) {
  if (command.words.size() == 1) return show(std::move(command));
  const std::optional<WindowBounds> bounds = parse_bounds(command.words[1]);
  if (command.words.size() > 2 || !bounds.has_value()) {
    return command.done(absl::InvalidArgumentError("give a number of rounds, or MIN..MAX"));
  }
  set(*bounds, [this, command = std::move(command)](const absl::Status& status) mutable {
    if (!status.ok()) return command.done(status);
    context_ != nullptr ? show(std::move(command)) : command.done("recorded");
  });
}

// From this node's own state, so it works without a quorum.
void WindowControl::show(Command command) {
  if (context_ == nullptr) return command.done(absl::UnavailableError("the node is not running"));
  std::string line = "window=" + std::to_string(context_->replica().concurrency);
  if (const Window* const state = context_->component<Window>(); state != nullptr && adapts_) {
    line += " adapts=" + std::to_string(state->bounds().min) + ".." +
            std::to_string(state->bounds().max);
  }
  command.done(line);
}

}  // namespace synod
