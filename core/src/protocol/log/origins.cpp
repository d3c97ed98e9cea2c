#include "protocol/log/origins.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <synod/hash.hpp>
#include <synod/probe.hpp>

namespace synod::protocol {
namespace {

constexpr std::size_t kRunsOfRowMax = 65'536;
// Twice as many as a session can have outcomes, because half of them may be released.
constexpr std::size_t kPrintsOfRowMax = 2 * kOutcomeBytesMax / kOutcomeOverhead;

// Equal contents with different keys are different appends.
std::uint32_t print_in_session(const Entry& entry) {
  if (!entry.has_key()) return print_of_content(entry);
  const EntryKey key = entry.key();
  return print_of_content(entry) ^ static_cast<std::uint32_t>(mix(mix(key.high) ^ key.low));
}

}  // namespace

// --- One row -------------------------------------------------------------------------------------

// Numbers nearly always come in order, so both functions look at the last run first.
const Origins::Run* Origins::Row::find(std::uint64_t number) const {
  if (runs.empty() || runs.back().last < number) return nullptr;
  const auto after = std::ranges::upper_bound(runs, number, {}, &Run::first);
  if (after == runs.begin()) return nullptr;
  const Run& run = *std::prev(after);
  return number <= run.last ? &run : nullptr;
}

void Origins::Row::add(std::uint64_t number, bool happened) {
  if (!runs.empty() && runs.back().last + 1 == number && runs.back().happened == happened) {
    runs.back().last = number;
  } else {
    add_apart(number, happened);
  }
}

[[gnu::noinline]] void Origins::Row::add_apart(std::uint64_t number, bool happened) {
  const auto after = std::ranges::upper_bound(runs, number, {}, &Run::first);
  const auto before = after == runs.begin() ? runs.end() : std::prev(after);
  const bool grows_before =
      before != runs.end() && before->last + 1 == number && before->happened == happened;
  const bool grows_after =
      after != runs.end() && number + 1 == after->first && after->happened == happened;
  if (grows_before && grows_after) {
    before->last = after->last;
    runs.erase(after);
  } else if (grows_before) {
    before->last = number;
  } else if (grows_after) {
    after->first = number;
  } else {
    runs.insert(after, {number, number, happened});
  }
}

void Origins::Row::release_below(std::uint64_t number) {
  if (number <= low) return;
  low = number;
  auto first = runs.begin();
  while (first != runs.end() && first->last < low) ++first;
  runs.erase(runs.begin(), first);
  if (!runs.empty()) runs.front().first = std::max(runs.front().first, low);
  outcomes.release_below(low);
}

// A client that pipelines releases one number with each entry, so released prints go in bulk.
void Origins::Row::keep_print(const Entry& entry) {
  std::vector<Print>& all = prints.items;
  if (!all.empty() && all[all.size() / 2].number < low)
    all.erase(all.begin(), std::ranges::lower_bound(all, low, {}, &Print::number));
  if (!is_session() || entry.id.number < low || all.size() >= kPrintsOfRowMax) return;
  all.insert(std::ranges::upper_bound(all, entry.id.number, {}, &Print::number),
             {entry.id.number, print_in_session(entry)});
}

bool Origins::Row::has_another(const Entry& entry) const {
  const auto found = std::ranges::lower_bound(prints.items, entry.id.number, {}, &Print::number);
  return found != prints.items.end() && found->number == entry.id.number &&
         found->content != print_in_session(entry);
}

std::uint64_t Origins::Row::next() const {
  return !runs.empty() && runs.front().happened ? runs.front().last + 1 : low;
}

// Only the first run can have taken effect.
bool Origins::Row::is_cut_off(std::uint64_t number) const {
  const auto closed = std::ranges::find(runs, false, &Run::happened);
  return closed != runs.end() && closed->first <= number;
}

inline std::optional<SkipReason> Origins::Row::judge(std::uint64_t number) const {
  if (number < low) return SkipReason::kReleased;
  if (const Run* known = find(number); known != nullptr) {
    return known->happened ? SkipReason::kRepeat : SkipReason::kClosed;
  }
  if (!is_ordered() || number == next()) return std::nullopt;
  return is_cut_off(number) ? SkipReason::kClosed : SkipReason::kEarly;
}

// --- The table -----------------------------------------------------------------------------------

const Origins::Row* Origins::row(const OriginId& name) const {
  const auto found = std::ranges::lower_bound(rows_, name.round, {},
                                              [](const Row& row) { return row.name.round; });
  const bool same = found != rows_.end() && found->name.round == name.round;
  return same && found->name == name ? &*found : nullptr;
}

Origins::Row* Origins::row(const OriginId& name) {
  return const_cast<Row*>(std::as_const(*this).row(name));
}

[[gnu::noinline]] void Origins::erase(const OriginId& name) {
  std::erase_if(rows_, [name](const Row& row) { return row.name == name; });
  sessions_.reset();
}

void Origins::obey(RoundNum round, const OriginChange& change, std::string_view user) {
  if (const auto* opened = std::get_if<OpenOrigin>(&change)) {
    open(round, *opened, false, user);
  } else if (const auto* ordered = std::get_if<OpenOrdered>(&change)) {
    open(round, *ordered, true, user);
  } else if (const auto* closed = std::get_if<CloseEntries>(&change)) {
    for (const EntryId& id : closed->ids) close(id);
  } else if (const Row* const ended = row(std::get<EndOrigin>(change).origin)) {
    if (ended->is_session() || ended->is_ordered()) erase(OriginId(ended->name));
  }
}

void Origins::open(RoundNum round, const OpenOrigin& open, bool is_ordered, std::string_view user) {
  if (const std::optional<OriginId> known = find(open.nonce, user); known.has_value()) {
    return row(*known)->idle.use(round);
  }
  const bool is_session = open.timeout > Duration::zero();
  if (!make_room(is_session, user)) return;
  Row fresh;
  fresh.user = {Payload::copy_of(user)};
  fresh.name = {round, key_of_row(open.nonce, is_ordered)};
  fresh.nonce = open.nonce;
  if (is_session) {
    fresh.idle.timeout = std::clamp(open.timeout, kSessionTimeoutMin, kSessionTimeoutMax);
  }
  fresh.idle.use(round);
  rows_.push_back(std::move(fresh));
  sessions_.reset();
}

// A user who has more sessions than the newcomer will have loses one even if it is in use.
// Otherwise only an idle session goes, and never one of a user who has fewer. So nobody can crowd
// out others.
const Origins::Row* Origins::session_to_replace(std::string_view user) const {
  std::map<std::string_view, std::uint64_t> counts;
  for (const Row& each : rows_) counts[each.user.bytes.text()] += each.is_session() ? 1 : 0;
  const std::uint64_t own = counts[user];
  const Row* best = nullptr;
  std::pair<std::uint64_t, Duration> best_rank;
  for (const Row& each : rows_) {
    const std::pair rank(counts[each.user.bytes.text()], each.idle.silent);
    const bool has_too_many = each.user.bytes.size() > 0 && rank.first > own + 1;
    const bool may_go = has_too_many || (rank.first >= own && each.idle.silent >= kIdle);
    if (may_go && rank > best_rank) std::tie(best, best_rank) = std::pair(&each, rank);
  }
  return best;
}

bool Origins::make_room(bool for_session, std::string_view user) {
  if (for_session && sessions().count >= sessions_max()) {
    const Row* const replaced = session_to_replace(user);
    if (replaced == nullptr) {
      SYNOD_MARK("origins.too-many-sessions");
      return false;
    }
    SYNOD_MARK("origins.idle-session-goes");
    erase(OriginId(replaced->name));
  }
  if (rows_.size() < rows_max_) return true;
  const auto unused = std::ranges::min_element(
      rows_, {}, [](const Row& row) { return std::pair(row.is_session(), row.idle.used); });
  if (unused == rows_.end() || unused->is_session()) return false;
  SYNOD_MARK("origins.unused-row-goes");
  rows_.erase(unused);
  return true;
}

void Origins::pass(RoundNum began, Duration passed, Duration overlap) {
  keys_.pass({began, passed, overlap});
  for (Row& row : rows_) {
    if (row.is_session()) row.idle.pass({began, passed, overlap});
  }
  const std::size_t ended =
      std::erase_if(rows_, [](const Row& row) { return row.is_session() && row.idle.has_ended(); });
  if (ended == 0) return;
  SYNOD_MARK("origins.silent-session-ends");
  sessions_.reset();
}

const OpenSessions& Origins::sessions() const {
  if (!sessions_.has_value()) {
    sessions_.emplace();
    for (const Row& row : rows_) {
      if (!row.is_session()) continue;
      ++sessions_->count;
      sessions_->shortest_timeout = std::min(sessions_->shortest_timeout, row.idle.timeout);
    }
    // No more sessions fit, so take short steps of time to find an idle one soon.
    if (sessions_->count >= sessions_max()) {
      sessions_->shortest_timeout = std::min(sessions_->shortest_timeout, 2 * kIdle);
    }
  }
  return *sessions_;
}

void Origins::close(const EntryId& id) {
  Row* const origin = row(id.origin);
  if (origin == nullptr || id.number < origin->low || origin->find(id.number) != nullptr) return;
  SYNOD_MARK("origins.closes-an-entry");
  origin->add(id.number, false);
  if (origin->runs.size() > kRunsOfRowMax) erase(id.origin);
}

inline bool Origins::use(Row& origin, RoundNum round, const Entry& entry) {
  origin.idle.use(round);
  // An origin also releases an entry that has failed. The next one must not take its place.
  origin.release_below(origin.is_ordered() ? std::min(entry.released_below, origin.next())
                                           : entry.released_below);
  if (origin.runs.size() <= kRunsOfRowMax) return true;
  erase(entry.id.origin);
  return false;
}

std::optional<SkipReason> Origins::admit(RoundNum round, const Entry& entry) {
  const EntryId& id = entry.id;
  if (id.origin.is_nil()) return admit_key(nullptr, entry);
  Row* const origin = row(id.origin);
  if (origin == nullptr) {
    SYNOD_MARK("origins.entry-without-a-row");
    return SkipReason::kNoOrigin;
  }
  std::optional<SkipReason> reason = origin->judge(id.number);
  if (reason == SkipReason::kReleased) SYNOD_MARK("origins.entry-was-released");
  if (!reason.has_value()) reason = admit_key(origin, entry);
  if (!reason.has_value()) origin->add(id.number, true);
  (void)use(*origin, round, entry);
  return reason;
}

// A repeat counts as its number's effect, so that an ordered row goes on after it.
std::optional<SkipReason> Origins::admit_key(Row* origin, const Entry& entry) {
  if (!entry.has_key()) return std::nullopt;
  const std::optional<SkipReason> reason = keys_.judge(entry, keys_max());
  if (!reason.has_value()) {
    keys_.add(entry, keys_max());
  } else if (origin != nullptr && reason != SkipReason::kNoRoomForKey) {
    origin->add(entry.id.number, reason == SkipReason::kKeyRepeat);
    if (reason == SkipReason::kKeyRepeat) origin->keep_print(entry);
  }
  return reason;
}

Origins::Admission Origins::admission_of(std::span<const Entry> entries) {
  const EntryId& first = entries.front().id;
  Admission admission;
  Row* const origin = admission.row_ = row(first.origin);
  if (origin == nullptr ? !first.origin.is_nil() : origin->judge(first.number).has_value())
    return {};
  if (!allows_key_of(entries.front())) return {};
  admission.count_ = 1;
  admission.is_of_session_ = origin != nullptr && origin->is_session();
  // Otherwise a later number may have a fate already, or the first entry may end the row.
  const bool is_new = origin != nullptr && origin->runs.size() < kRunsOfRowMax &&
                      (origin->runs.empty() || origin->runs.back().last < first.number);
  if (!is_new) return admission;
  const auto differs = [](const Entry& before, const Entry& entry) {
    return entry.kind != before.kind || entry.id.origin != before.id.origin ||
           entry.id.number - 1 != before.id.number || before.released_below > before.id.number ||
           entry.released_below < before.released_below || entry.id.number == 0;
  };
  const auto last = std::adjacent_find(entries.begin(), entries.end(), differs);
  admission.count_ = std::min<std::size_t>(entries.size(), last - entries.begin() + 1);
  return admission;
}

bool Origins::took_effect(const Admission& admission, RoundNum round,
                          std::span<const Entry> entries) {
  if (entries.front().has_key()) keys_.add(entries.front(), keys_max());
  Row* const origin = admission.row_;
  if (origin == nullptr) return false;
  origin->add(entries.front().id.number, true);
  // Several entries have the highest numbers of their row, and the last releases the most.
  if (entries.size() > 1) origin->runs.back().last = entries.back().id.number;
  return use(*origin, round, entries.back()) && admission.is_of_session_;
}

void Origins::refuse(RoundNum round, const Entry& entry) {
  close(entry.id);
  // Without a row, nothing would keep the key of the void entry out of the table.
  if (!entry.id.origin.is_nil()) (void)admit(round, entry);
}

bool Origins::is_session(const OriginId& origin) const {
  const Row* const found = row(origin);
  return found != nullptr && found->is_session();
}

bool Origins::is_process(const OriginId& origin) const {
  const Row* const found = row(origin);
  return found != nullptr && !found->is_session();
}

void Origins::keep_outcome(const EntryId& id, Payload outcome) {
  Row* const origin = row(id.origin);
  if (origin != nullptr && id.number >= origin->low)
    origin->outcomes.keep(id.number, std::move(outcome));
}

void Origins::remember(const Entry& entry, std::optional<std::span<const std::byte>> outcome,
                       std::uint8_t format) {
  if (entry.has_key() && outcome.has_value()) keys_.keep_outcome(entry, *outcome, keys_max());
  Row* const origin = row(entry.id.origin);
  if (origin != nullptr && format >= kEnvelopeFormat) origin->keep_print(entry);
}

Recollection Origins::recall(const Entry& entry) const {
  Recollection known;
  const Row* const origin = row(entry.id.origin);
  known.is_reused = origin != nullptr && origin->has_another(entry);
  if (const Payload* const kept = outcome_of(entry.id); kept != nullptr && !known.is_reused)
    known.outcome = *kept;
  if (!entry.has_key() || known.outcome.has_value()) return known;
  const std::optional<SkipReason> reason = keys_.judge(entry, keys_max());
  if (reason == SkipReason::kKeyRepeat) return {.outcome = keys_.outcome_of(entry)};
  if (fate_of(entry.id) == EntryFate::kHappened) return known;
  return {.is_reused = reason == SkipReason::kKeyReused,
          .is_out_of_date = reason == SkipReason::kKeyOutOfDate};
}

const Payload* Origins::outcome_of(const EntryId& id) const {
  const Row* const origin = row(id.origin);
  return origin != nullptr ? origin->outcomes.find(id.number) : nullptr;
}

std::string_view Origins::user_of(const OriginId& origin) const {
  const Row* const found = row(origin);
  return found != nullptr ? found->user.bytes.text() : "";
}

std::optional<OriginId> Origins::find(std::uint64_t nonce, std::string_view user) const {
  const auto found = std::ranges::find_if(rows_, [&](const Row& each) {
    return each.nonce == nonce && each.user.bytes.text() == user;
  });
  return found == rows_.end() ? std::nullopt : std::optional(found->name);
}

EntryFate Origins::fate_of(const EntryId& id) const {
  const Row* const origin = row(id.origin);
  if (origin == nullptr) return EntryFate::kUnknown;
  if (id.number < origin->low) return EntryFate::kReleased;
  const Run* const known = origin->find(id.number);
  if (known == nullptr) {
    const bool is_cut_off = origin->is_ordered() && origin->is_cut_off(id.number);
    return is_cut_off ? EntryFate::kClosed : EntryFate::kOpen;
  }
  return known->happened ? EntryFate::kHappened : EntryFate::kClosed;
}

bool Origins::is_sound() const {
  RoundNum last_round;
  for (const Row& row : rows_) {
    if (row.name.round <= last_round || row.low == 0 || row.runs.size() > kRunsOfRowMax)
      return false;
    if (row.idle.timeout > kSessionTimeoutMax || row.idle.silent > row.idle.timeout) return false;
    last_round = row.name.round;
    std::uint64_t last = row.low - 1;
    for (const Run& run : row.runs) {
      if (run.first <= last || run.last < run.first) return false;
      last = run.last;
    }
    if (!row.outcomes.is_sound()) return false;
    if (!std::ranges::is_sorted(row.prints.items, {}, &Print::number)) return false;
  }
  return keys_.is_sound(keys_max());
}

}  // namespace synod::protocol
