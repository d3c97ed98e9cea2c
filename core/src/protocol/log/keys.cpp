#include "protocol/log/keys.hpp"

#include <algorithm>
#include <utility>

#include <synod/hash.hpp>
#include <synod/origin.hpp>

#include "protocol/values/time_step.hpp"

namespace synod::protocol {
namespace {

constexpr std::size_t kHorizonsMax = 256;
// The undated keys of about this long expire together.
constexpr Duration kCohortSpan = std::chrono::minutes(1);

std::uint64_t date_in(std::uint64_t high) { return EntryKey{.high = high}.date().count(); }

}  // namespace

std::uint32_t print_of_content(const Entry& entry) {
  return static_cast<std::uint32_t>(synod::fingerprint(entry.content()));
}

std::optional<SkipReason> Keys::judge(const Entry& entry, std::uint64_t room) const {
  if (is_unused()) return std::nullopt;
  const EntryKey key = entry.key();
  const KeyQueue& queue = queues_[key.is_dated ? kDated : kUndated];
  if (const std::optional<std::uint64_t> number = queue.find(key)) {
    const KeyQueue::Known known = queue.at(*number);
    const bool is_same = known.print == print_of_content(entry) ||
                         (key.request != 0 && known.request == key.request);
    return is_same ? SkipReason::kKeyRepeat : SkipReason::kKeyReused;
  }
  if (key.is_dated && date_in(key.high) < horizon_of(key.user)) return SkipReason::kKeyOutOfDate;
  if (!key.is_dated && !has_undated_room(key.user, room)) return SkipReason::kNoRoomForKey;
  return std::nullopt;
}

void Keys::add(const Entry& entry, std::uint64_t room) {
  queues_.resize(kKinds);
  const EntryKey key = entry.key();
  KeyQueue& queue = queues_[key.is_dated ? kDated : kUndated];
  if (queue.size() >= room) {
    if (key.is_dated) raise_horizon(queue.at(queue.first()));
    queue.forget_first();
  }
  queue.add(key, print_of_content(entry));
  if (!key.is_dated && !shares_.empty()) ++shares_[key.user];
}

void Keys::keep_outcome(const Entry& entry, std::span<const std::byte> outcome,
                        std::uint64_t room) {
  if (outcome.size() + kOutcomeOverhead > kOutcomeBytesMax) return;
  queues_[entry.key().is_dated ? kDated : kUndated].keep_outcome(
      outcome, std::max<std::uint64_t>(room * KeyQueue::kSmallOutcomeBytes, 2 * kOutcomeBytesMax));
}

std::optional<Payload> Keys::outcome_of(const Entry& entry) const {
  if (is_unused()) return std::nullopt;
  const EntryKey key = entry.key();
  const KeyQueue& queue = queues_[key.is_dated ? kDated : kUndated];
  return queue.find(key).and_then([&](std::uint64_t number) { return queue.outcome_of(number); });
}

void Keys::prefetch(const Entry& entry) const {
  if (is_unused() || !entry.has_key()) return;
  const EntryKey key = entry.key();
  queues_[key.is_dated ? kDated : kUndated].prefetch(key);
}

// --- Dated keys ----------------------------------------------------------------------------------

// Each user has a horizon, so a client whose clock is ahead harms only the keys of its own user.
std::uint64_t Keys::horizon_of(std::uint64_t user) const {
  const auto own = std::ranges::lower_bound(ages_.horizons, user, {}, &Horizon::user);
  const bool has_one = own != ages_.horizons.end() && own->user == user;
  return std::max(ages_.common_horizon, has_one ? own->date : 0);
}

void Keys::raise_horizon(const KeyQueue::Known& forgotten) {
  std::vector<Horizon>& horizons = ages_.horizons;
  auto own = std::ranges::lower_bound(horizons, forgotten.user, {}, &Horizon::user);
  if (own == horizons.end() || own->user != forgotten.user)
    own = horizons.insert(own, {forgotten.user, 0});
  own->date = std::max(own->date, date_in(forgotten.high) + 1);
  if (horizons.size() <= kHorizonsMax) return;
  // The earliest horizon costs the other users least.
  const auto earliest = std::ranges::min_element(horizons, {}, &Horizon::date);
  ages_.common_horizon = std::max(ages_.common_horizon, earliest->date);
  horizons.erase(earliest);
}

std::chrono::milliseconds Keys::held_from() const {
  std::uint64_t date = ages_.common_horizon;
  for (const Horizon& each : ages_.horizons) date = std::max(date, each.date);
  return std::chrono::milliseconds(date);
}

// --- Undated keys --------------------------------------------------------------------------------

// A user leaves as much room for the others as they have taken.
bool Keys::has_undated_room(std::uint64_t user, std::uint64_t room) const {
  const KeyQueue& queue = queues_[kUndated];
  const std::uint64_t held = queue.end() - ages_.expired_to;
  if (2 * held < room) return true;
  if (shares_.empty()) {
    for (std::uint64_t number = ages_.expired_to; number < queue.end(); ++number) {
      ++shares_[queue.at(number).user];
    }
  }
  const auto own = shares_.find(user);
  return held + (own != shares_.end() ? own->second : 0) < room;
}

void Keys::pass(const TimeStep& step) {
  if (is_unused()) return;
  std::vector<Cohort>& cohorts = ages_.cohorts;
  for (Cohort& cohort : cohorts) cohort.age.pass(step);
  while (!cohorts.empty() && cohorts.front().age.has_ended()) {
    ages_.expired_to = cohorts.front().end;
    cohorts.erase(cohorts.begin());
    shares_.clear();
  }
  const std::uint64_t end = queues_[kUndated].end();
  const bool has_new_keys = end > (cohorts.empty() ? ages_.expired_to : cohorts.back().end);
  if (has_new_keys && (cohorts.empty() || cohorts.back().age.silent >= kCohortSpan))
    cohorts.push_back({end, {.timeout = kLifetime}});
}

Duration Keys::shortest_timeout() const {
  const bool all_have_expired = is_unused() || ages_.expired_to == queues_[kUndated].end();
  return all_have_expired ? Duration::max() : timeout_for_step(kCohortSpan);
}

std::uint64_t Keys::size() const {
  return is_unused() ? 0 : queues_[kUndated].size() + queues_[kDated].size();
}

}  // namespace synod::protocol
