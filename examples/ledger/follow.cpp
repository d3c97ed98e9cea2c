#include "ledger/follow.hpp"

#include <iostream>
#include <set>
#include <string>
#include <utility>

#include "ledger/exit_status.hpp"
#include "ledger/output.hpp"

namespace ledger {
namespace {

using Page = synod::FeedPage<Change>;

// The log also has the refused transfers, and the retries of restarted clients. A page has no
// outcomes, so the tables must say which of its entries changed a balance.
absl::StatusOr<Page> without_refusals_and_retries(Connection& connection, Page page) {
  if (page.entries.empty()) return page;
  const auto answer = connection.ask(
      {"SELECT round FROM transfers WHERE round BETWEEN ?1 AND ?2 AND verdict = 'ok' "
       "UNION ALL SELECT round FROM accounts WHERE round BETWEEN ?1 AND ?2",
       {static_cast<std::int64_t>(page.entries.front().round.value()),
        static_cast<std::int64_t>(page.entries.back().round.value())}});
  if (!answer.ok()) return answer.status();
  std::set<synod::RoundNum> rounds;
  for (const auto& row : answer->value.rows) rounds.emplace(std::get<std::int64_t>(row.at(0)));
  std::erase_if(page.entries, [&](const auto& each) { return !rounds.contains(each.round); });
  return page;
}

void print_page(const Page& page, synod::ClusterId cluster) {
  for (const synod::Followed<Change>& each : page.entries) {
    std::cout << to_string(synod::FeedPosition{each.round, cluster}) << ' '
              << command_of(each.entry) << std::endl;
  }
}

int give_up(const absl::Status& error, synod::FeedPosition after) {
  // Only the errors of a node or of the connection say what became of a request.
  const bool is_of_other_history = absl::IsFailedPrecondition(error) && !synod::append_error(error);
  const int status = is_of_other_history ? kEntriesGone : exit_status_of(error);
  if (status != kEntriesGone) return complain(status, std::string(error.message()));
  const std::string why = absl::IsOutOfRange(error)
                              ? "no node has the entries after " + to_string(after) + " any more"
                              : std::string(error.message());
  const std::string command = after.cluster == synod::ClusterId() ? "view" : "position";
  return complain(
      kEntriesGone,
      why + ". Run `ledger " + command +
          "`, which prints a position and all balances there, and then `ledger follow POSITION`");
}

}  // namespace

int print_feed(Connection& connection, synod::FeedPosition after, Until until) {
  // The lines name their positions as the caller has named the first.
  const synod::ClusterId named = after.cluster;
  synod::FollowOptions options;
  if (until == Until::kCaughtUp) options.wait = synod::Duration::zero();
  while (std::cout.flush()) {
    absl::StatusOr<Page> page = connection.follow(after, options);
    if (page.ok() && page->entries.empty() && until == Until::kCaughtUp) return kDone;
    if (page.ok()) page = without_refusals_and_retries(connection, *std::move(page));
    if (page.ok()) {
      print_page(*page, named);
      after = page->position();
    } else if (until == Until::kForEver && absl::IsDeadlineExceeded(page.status())) {
      complain(kNoAnswer, "still trying: " + std::string(page.status().message()));
    } else {
      return give_up(page.status(), after);
    }
  }
  return kNoAnswer;  // The caller says that the output has failed.
}

}  // namespace ledger
