#include "protocol/learning/fetch_server.hpp"

#include <algorithm>
#include <utility>

#include <synod/probe.hpp>

#include "protocol/doubt/growth_check.hpp"

namespace synod::protocol {

std::uint64_t FetchServer::serve(NodeId asker, const Fetch& fetch, RoundNum last) {
  const Limits& limits = shared_.options.limits;
  Entries answer;
  answer.nonce = fetch.nonce;
  answer.first = fetch.first;
  // A node that checks whether the cluster has grown relies on the true end of the log (H33).
  answer.settled_to = learner_.settled_to();
  if (!GrowthCheck::is_question(fetch)) answer.settled_to = std::min(answer.settled_to, last);
  // The runner adds entries from the journal only below this round.
  answer.retained_from = last < learner_.retained_from() ? last.next() : learner_.retained_from();
  answer.durable_to = learner_.journaled_to();
  std::size_t bytes = 0;
  for (RoundNum round = fetch.first; round <= std::min(fetch.last, last); round = round.next()) {
    const PlacedRun* const run = learner_.settled(round);
    if (run == nullptr || answer.entries.size() >= limits.fetch_entries_max) break;
    bytes += room_of(run->at(round));
    if (bytes > limits.fetch_bytes_max && !answer.entries.empty()) break;
    if (SYNOD_BUGGIFY("replica.answers-a-fetch-in-part")) break;
    answer.entries.push_back(run->placed(round));
  }
  shared_.outbox.send(asker, std::move(answer));
  return bytes;
}

void FetchServer::offer(NodeId member, RoundNum applied) {
  constexpr std::size_t kOfferBytesMax = 2048;
  if (applied >= learner_.applied()) return;
  std::size_t bytes = 0;
  for (RoundNum round = applied.next(); round <= learner_.applied(); round = round.next()) {
    const PlacedRun* const run = learner_.settled(round);
    if (run == nullptr) return;
    bytes += room_of(run->at(round));
    if (bytes > kOfferBytesMax) return;
  }
  (void)serve(member, {0, applied.next(), learner_.applied()}, RoundNum::max());
}

}  // namespace synod::protocol
