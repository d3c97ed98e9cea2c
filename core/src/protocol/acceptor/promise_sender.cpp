#include "protocol/acceptor/promise_sender.hpp"

#include <utility>

#include <synod/hash.hpp>

namespace synod::protocol {
namespace {

std::uint64_t room_of_pages(const std::vector<Promise>& pages) {
  std::uint64_t bytes = 0;
  for (const Promise& page : pages) {
    for (const PlacedEntry& placed : page.accepted) bytes += room_of(placed.entry);
  }
  return bytes;
}

}  // namespace

// If all links are slow, a campaign succeeds only if the acceptors pause for it. If only the
// candidates' links are slow, a pause for each campaign would silence nodes that could elect a
// leader. An acceptor cannot tell which it is, so the first campaign of a series gets the pause,
// and half of the later ones. The number decides, so all acceptors decide alike.
void PromiseSender::stay_busy(const Request& request, Duration pause) {
  if (!request.is_repeated) {
    pauses_ = shared_.now >= series_until_ || mix(request.coord.counter) % 2 == 0;
  }
  series_until_ = shared_.now.after(20 * shared_.options.quorum_timeout);
  const bool is_needed = !peers_.heard_quorums(shared_.lately(), false, request.coord.proposer);
  if (is_needed || pauses_) busy_until_ = shared_.now.after(pause);
}

Duration PromiseSender::pause_for(int crossings) const {
  return shared_.pace.patience(shared_.options.campaign_timeout) +
         crossings * shared_.options.quorum_timeout;
}

void PromiseSender::is_leaving() {
  if (pauses_ || is_busy()) leaving_until_ = shared_.now.after(pause_for(1));
}

bool PromiseSender::send(const Request& request, std::vector<Promise> pages) {
  const NodeId candidate = request.coord.proposer;
  const std::uint32_t first = request.page < pages.size() ? request.page : 0;
  const std::uint32_t end = (first / kPagesAtOnce + 1) * kPagesAtOnce;
  const bool is_long = pages.size() > 1;
  std::erase_if(pages, [&](const Promise& page) { return page.page < first || page.page >= end; });
  const bool is_large = Peers::is_large(room_of_pages(pages));
  // Also after the last pages: the candidate needs time to receive them, and to propose.
  const int crossings = is_large ? static_cast<int>(pages.size()) : 0;
  if (is_long) {
    stay_busy(request, pause_for(crossings));
  } else {
    busy_until_ = Timestamp();
  }
  if (is_large) {
    // A request for later pages shows that the earlier ones arrived. Any other is a repeat.
    if (!request.is_repeated) pages_sent_ = 0;
    const bool goes_on = first > 0 && first >= pages_sent_;
    if (!goes_on && !peers_.is_drained(candidate)) return false;
    peers_.note_large_send(candidate);
    pages_sent_ = end;
  }
  for (Promise& page : pages) {
    shared_.outbox.send_after_records(candidate, std::move(page));
  }
  return true;
}

}  // namespace synod::protocol
