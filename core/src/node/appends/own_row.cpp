#include "node/appends/own_row.hpp"

#include <synod/hash.hpp>
#include <synod/probe.hpp>
#include <synod/retry.hpp>
#include <synod/status.hpp>

namespace synod {

// The clock keeps two starts of one configuration from drawing the same nonce: the second would
// take its entries for repeats of the first one's.
void OwnRow::draw() {
  const std::uint64_t nonce =
      shared_.prng.next() ^ mix(static_cast<std::uint64_t>(shared_.now.microseconds()));
  origin_ = Origin(nonce);
}

// Opening the row is part of the first append's attempt: same importance and deadline, no retry.
std::optional<AppendRequest> OwnRow::open_for(const AppendTerms& first) {
  if (std::exchange(opens_, true)) {
    return std::nullopt;
  }
  SYNOD_MARK("runner.opens-a-row");
  AppendRequest open;
  open.entry = entry_of(OpenOrigin{origin_.nonce()});
  open.importance = first.importance;
  open.deadline = first.deadline;
  open.retry = do_not_retry();
  open.done = [this](absl::StatusOr<AppendReceipt> result) {
    opens_ = false;
    if (!result.ok()) failure_ = append_error(result.status());
  };
  return open;
}

OwnRow::Waited OwnRow::take_waited() {
  std::optional<AppendError> failure = std::exchange(failure_, std::nullopt);
  if (!id().is_nil()) return {std::exchange(waiting_, {}), std::nullopt};
  if (!failure.has_value()) return {};
  failure->fate = Fate::kDidNotHappen;  // Their entries never left.
  return {std::exchange(waiting_, {}), std::move(failure)};
}

// The table drops a row that was idle for too long, or grew too large.
std::optional<OriginId> OwnRow::look_up() {
  const OriginId before = id();
  const OriginId row = shared_.replica->origin_of(origin_.nonce()).value_or(OriginId());
  if (row == before) {
    return std::nullopt;
  }
  if (!before.is_nil()) {
    SYNOD_MARK("runner.lost-its-row");
    draw();
    return before;
  }
  origin_.found(row);
  state_.keep_outcomes_of(row);
  return std::nullopt;
}

}  // namespace synod
