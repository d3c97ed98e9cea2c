#include "http/keyed_append.hpp"

#include <algorithm>
#include <utility>

#include <synod/origin.hpp>

#include "host/hosted_node.hpp"

namespace synod::http_detail {
namespace {

// A state on disk writes the whole row of a session with each of its entries. So if few keys come,
// a shelf gives way to the next one at this load.
constexpr std::size_t kLightLoadBytes = 8u << 10;
// Sessions are half of the table's rows, and keys take a quarter of these.
constexpr std::uint64_t kRowsForEachShelf = 8;

Problem misuse_of_key() {
  return {Code::kUnprocessable, "this Idempotency-Key was used with another entry"};
}

}  // namespace

KeyedAppend::KeyedAppend(KeptService kept, std::shared_ptr<ShelfLoads> loads, Order order,
                         Done done)
    : kept_(std::move(kept)),
      node_(dynamic_cast<HostedNode&>(*kept_.core)),
      loads_(std::move(loads)),
      order_(std::move(order)),
      done_(std::move(done)),
      deadline_(std::chrono::steady_clock::now() + order_.within) {}

// A handler may run inside the node's turn, so the step waits in the node's inbox.
auto KeyedAppend::then_step() {
  return [self = shared_from_this()](const absl::Status& status) {
    if (!status.ok()) return self->done_(absl::StatusOr<Payload>(status));
    self->node_.run([self] { self->step(); });
  };
}

// A node that lags would close the mark of another entry before it learns that the key is used.
void KeyedAppend::start() {
  ReadOptions options(kLinearizable);
  options.timeout = time_left();
  // A read gets its turn of the node only if it comes through the inbox.
  kept_.core->post(&NodeCore::read, options, then_step());
}

void KeyedAppend::step() {
  if (node_.replica() == nullptr) return start();  // The read fails, and says why.
  const Bucket bucket = look_up();
  const std::uint64_t number = order_.numbers.entry;
  CloseEntries closing;
  for (const SessionId& shelf : bucket.shelves) {
    const EntryFate fate = fate_on(shelf, number);
    if (fate == EntryFate::kHappened) return repeat(shelf);
    const bool is_newest = shelf == bucket.shelves.back();
    if (fate == EntryFate::kOpen && !is_newest) closing.ids.push_back({shelf.origin, number});
    if (fate == EntryFate::kOpen || !is_newest) continue;
    if (!last_error_.ok()) return done_(problem_of(last_error_));
    return done_(Problem{Code::kConflict,
                         "the cluster has refused an entry with this "
                         "Idempotency-Key for good: use another key"});
  }
  if (std::chrono::steady_clock::now() >= deadline_) {
    return done_(problem_of(to_status({.kind = AppendErrorKind::kDeadline})));
  }
  if (makes_room(bucket)) return;
  const SessionId& newest = bucket.shelves.back();
  // The other entry may have failed, but its mark stays. Its repeat would get this one's outcome.
  if (fate_on(newest, order_.numbers.claim) == EntryFate::kClosed && !has_mark_on(newest))
    return done_(misuse_of_key());
  // A key counts from here on, so the numbers on a shelf stay few even if no entry takes effect.
  if (std::exchange(chosen_, newest) != newest)
    loads_->add(newest, order_.numbers.bucket, order_.caller->user, kOutcomeOverhead);
  for (const std::uint64_t each :
       {order_.numbers.claim, order_.numbers.mark, order_.mark_of_body}) {
    if (fate_on(newest, each) == EntryFate::kOpen) closing.ids.push_back({newest.origin, each});
  }
  if (!bucket.lifetime.has_value()) {
    for (const std::uint64_t each : label_of(order_.key_lifetime))
      closing.ids.push_back({newest.origin, each});
  }
  if (closing.ids.empty()) return append(newest);
  node_.close_entries(closing, time_left(), then_step());
}

KeyedAppend::Bucket KeyedAppend::look_up() const {
  const std::uint64_t slots_allowed = node_.tuning().origins_max / kRowsForEachShelf / kBuckets;
  Bucket bucket;
  for (std::uint32_t slot = 0; slot < kShelvesMax; ++slot) {
    const std::uint64_t nonce = nonce_of_shelf(order_.numbers.bucket, slot);
    if (const std::optional<OriginId> row = node_.replica()->origin_of(nonce)) {
      bucket.shelves.push_back({node_.cluster_id(), *row});
    } else if (slot < slots_allowed && !bucket.free_nonce.has_value()) {
      bucket.free_nonce = nonce;
    }
  }
  std::ranges::sort(bucket.shelves, {}, [](const SessionId& shelf) { return shelf.origin.round; });
  if (bucket.shelves.empty()) return bucket;
  bucket.lifetime = lifetime_in_label([this, &bucket](std::uint64_t number) {
    return fate_on(bucket.shelves.back(), number) != EntryFate::kOpen;
  });
  return bucket;
}

EntryFate KeyedAppend::fate_on(const SessionId& shelf, std::uint64_t number) const {
  return node_.replica()->fate_of({shelf.origin, number});
}

bool KeyedAppend::has_mark_on(const SessionId& shelf) const {
  return fate_on(shelf, order_.numbers.mark) == EntryFate::kClosed ||
         fate_on(shelf, order_.mark_of_body) == EntryFate::kClosed;
}

// The share of one more member is left for the outcomes of keys that are under way.
bool KeyedAppend::makes_room(const Bucket& bucket) {
  const bool ends_too_soon = bucket.lifetime.value_or(order_.key_lifetime) < order_.key_lifetime;
  bool is_full = bucket.shelves.empty() || ends_too_soon;
  bool should_turn = is_full;
  if (!is_full && chosen_ != bucket.shelves.back()) {
    const std::string& user = order_.caller->user;
    const auto [load, own_load] = loads_->of(bucket.shelves.back(), order_.numbers.bucket, user);
    const std::shared_ptr<const Cluster> cluster = node_.view().cluster;
    // On the last shelf, a user leaves as much room for the others as they have taken.
    const std::size_t reserved = bucket.free_nonce.has_value() || user.empty() ? 0 : own_load;
    is_full = load + reserved >=
              kOutcomeBytesMax / ((cluster != nullptr ? cluster->members.size() : 1) + 1);
    should_turn = is_full || (load >= kLightLoadBytes && bucket.shelves.size() == 1);
  }
  if (should_turn && bucket.free_nonce.has_value()) {
    node_.open_session(
        {.timeout = order_.key_lifetime, .nonce = *bucket.free_nonce, .within = time_left()},
        [then = then_step()](const absl::StatusOr<SessionId>& opened) { then(opened.status()); });
    return true;
  }
  if (!is_full) return false;
  done_(problem_of(to_status(
      {.kind = AppendErrorKind::kOverloaded,
       .detail =
           bucket.shelves.empty()
               ? "an Idempotency-Key needs a cluster whose Tuning::origins_max is at least 256"
               : "the cluster holds as many Idempotency-Keys as it can: try again when older "
                 "ones have expired, or shorten http.key_lifetime"})));
  return true;
}

// The mark also keeps a key from getting the outcome of another one that has the same number.
void KeyedAppend::repeat(const SessionId& shelf) {
  if (!has_mark_on(shelf)) return done_(misuse_of_key());
  if (std::optional<Payload> outcome =
          node_.replica()->outcome_of({shelf.origin, order_.numbers.entry}))
    return done_(absl::StatusOr<Payload>(*std::move(outcome)));
  done_(Problem{Code::kConflict,
                "the entry has taken effect, but the cluster had no room to keep its outcome",
                Fate::kHappened, AppendErrorKind::kAlreadyApplied});
}

void KeyedAppend::append(const SessionId& shelf) {
  AppendOptions options;
  options.timeout = time_left();
  options.caller = order_.caller;
  options.session = SessionEntry{.session = shelf, .number = order_.numbers.entry};
  kept_.service->append(order_.entry, options,
                        [self = shared_from_this(), shelf](absl::StatusOr<Payload> outcome) {
                          self->on_appended(shelf, std::move(outcome));
                        });
}

void KeyedAppend::on_appended(const SessionId& shelf, absl::StatusOr<Payload> outcome) {
  if (node_.replica() == nullptr) return done_(std::move(outcome));
  if (fate_on(shelf, order_.numbers.entry) == EntryFate::kClosed) {
    // Another request with this key may have moved on to a newer shelf.
    last_error_ = outcome.status();
    return then_step()(absl::OkStatus());
  }
  if (outcome.ok()) {
    // A small outcome that was not kept shows that the shelf is full, whatever this process counts.
    const bool is_kept =
        node_.replica()->outcome_of({shelf.origin, order_.numbers.entry}).has_value();
    const bool shows_full = !is_kept && outcome->size() < kOutcomeBytesMax / 4;
    loads_->add(shelf, order_.numbers.bucket, order_.caller->user,
                is_kept      ? outcome->size()
                : shows_full ? kOutcomeBytesMax
                             : 0);
  }
  done_(std::move(outcome));
}

// Zero would stand for the node's default.
Duration KeyedAppend::time_left() const {
  const auto left = std::chrono::ceil<Duration>(deadline_ - std::chrono::steady_clock::now());
  return std::max<Duration>(left, std::chrono::milliseconds(1));
}

}  // namespace synod::http_detail
