#include "requests/client_sessions.hpp"

#include <algorithm>
#include <utility>

namespace synod::client_detail {
namespace {

constexpr std::size_t kCrowdMin = 1024;  // Outcomes in one session.
// With such gaps, the numbers last for a century of 10,000 pauses a second.
constexpr std::uint64_t kGapMax = 1U << 20;

}  // namespace

ClientSessions::ClientSessions(std::uint64_t nonce, Draw draw, Duration timeout, bool is_ordered)
    : draw_(draw), timeout_(timeout), is_ordered_(is_ordered), sessions_{Session{nonce}} {}

std::optional<std::uint64_t> ClientSessions::begin_opening(std::size_t place) {
  // The step is large, so that clients with consecutive nonces share none.
  constexpr std::uint64_t kNonceStep = 0x9e37'79b9'7f4a'7c15;
  if (place == sessions_.size()) sessions_.push_back({sessions_.back().nonce + kNonceStep});
  Session& session = sessions_[place];
  if (std::exchange(session.is_opening, true)) return std::nullopt;
  if (session.nonce == 0 && draw_ != nullptr) session.nonce = draw_();
  return session.nonce;
}

void ClientSessions::opened(std::size_t place, const SessionId& id, Timestamp began) {
  Session& session = sessions_[place];
  if (id != session.id) {
    session.id = id;
    session.origin = Origin();
    session.skipped = 0;
    session.origin.found(id.origin);
  }
  session.used_at = began;
  if (place == in_use_) ++in_use_;
}

void ClientSessions::ended(const SessionId& id) {
  sessions_.front().used_at = Timestamp();
  if (find(id) != nullptr) in_use_ = 1;
}

void ClientSessions::disown(const SessionId& id) {
  if (draw_ == nullptr || find(id) == nullptr) return;
  for (Session& session : sessions_) session.nonce = 0;
  ended(id);
}

std::vector<SessionId> ClientSessions::take_all() {
  std::vector<SessionId> open;
  for (Session& session : sessions_) {
    if (!session.id.is_nil()) open.push_back(std::exchange(session.id, {}));
  }
  return open;
}

bool ClientSessions::review(Timestamp now) {
  while (in_use_ > 1 && !is_fresh(sessions_[in_use_ - 1], now)) --in_use_;
  return is_fresh(sessions_.front(), now);
}

bool ClientSessions::is_fresh(const Session& session, Timestamp now) const {
  return !session.id.is_nil() && session.used_at != Timestamp() &&
         now.since(session.used_at) < timeout_ / 3;
}

ClientSessions::Session* ClientSessions::find(const SessionId& id) {
  const auto found = std::ranges::find(sessions_, id, &Session::id);
  return found != sessions_.end() && !id.is_nil() ? &*found : nullptr;
}

std::size_t ClientSessions::place_with_room() const {
  std::size_t place = 0;
  while (place < in_use_ && sessions_[place].origin.unreleased() >= outcomes_.room()) ++place;
  return place;
}

bool ClientSessions::are_crowded() const { return !has_room() && outcomes_.room() >= kCrowdMin; }

bool ClientSessions::has_unreleased() const {
  return std::ranges::any_of(sessions_,
                             [](const Session& each) { return each.origin.unreleased() > 0; });
}

SessionEntry ClientSessions::name() {
  Session& session = sessions_[std::min(place_with_room(), in_use_ - 1)];
  const bool is_after_pause = std::exchange(has_named_, true) && session.origin.unreleased() == 0;
  if (is_after_pause && draw_ != nullptr && !is_ordered_) session.skipped += draw_() % kGapMax;
  Entry entry;
  session.origin.name(entry);
  return {session.id, entry.id.number + session.skipped, entry.released_below + session.skipped};
}

void ClientSessions::answered(const SessionEntry& entry, Timestamp began, std::size_t bytes) {
  Session* const session = find(entry.session);
  if (session == nullptr) return;
  session->used_at = std::max(session->used_at, began);
  outcomes_.add(bytes);
}

void ClientSessions::release(const SessionEntry& entry) {
  if (Session* const session = find(entry.session))
    session->origin.release({session->id.origin, entry.number - session->skipped});
}

// An append that takes little longer than the quickest has waited in no queue, so the window and
// the nodes could take more. One more session at most doubles that time, which is why the client
// gives one up only at three times the quickest.
bool ClientSessions::wants_more_after(Duration took, std::size_t crowded) {
  const Duration quickest = *(quickest_ = std::min(quickest_.value_or(took), took));
  if (crowded != in_use_) return false;
  if (in_use_ > 1 && took > 3 * quickest) --in_use_;
  return in_use_ < kSessionsMax && 2 * took < 3 * quickest;
}

void ClientSessions::forget_times() {
  quickest_.reset();
  in_use_ = 1;
}

}  // namespace synod::client_detail
