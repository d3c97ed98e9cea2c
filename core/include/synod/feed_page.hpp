// File: feed_page.hpp
//
// What a consumer of the log asks for and gets, at a node (synod/feed.hpp) or through a client
// (synod/client.hpp). See docs/how-to/follow.md.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include <synod/types.hpp>

namespace synod {

// Where a consumer is. Store all of it: a recovery or a restore gives the cluster another identity.
struct FeedPosition {
  RoundNum round;          // The consumer has all entries up to this one.
  ClusterId cluster = {};  // Whose round that is; 0 if that is not known.

  friend bool operator==(const FeedPosition&, const FeedPosition&) = default;
};

// "ROUND@CLUSTER", or only the round if the cluster is not known.
[[nodiscard]] std::string to_string(const FeedPosition& position);
// The reverse. Empty for any other text.
[[nodiscard]] std::optional<FeedPosition> parse_feed_position(std::string_view text);
SYNOD_PRINTS_AS(FeedPosition, to_string);

// An entry that took effect, with the round and the id that the state's apply() has seen.
template <class Entry>
struct Followed {
  RoundNum round;  // The same at every node.
  EntryId id;      // Of the process or session that appended it, and its number there.
  Entry entry;     // As it was appended.

  // For synod/fields.hpp.
  static auto fields(auto& m) { return std::tie(m.round, m.id, m.entry); }
  SYNOD_PRINTED(round, id, entry);
};

// All entries that took effect after the round that was asked for, up to `through`. If there are
// none, the consumer has every entry that was acknowledged anywhere before its call.
template <class Entry>
struct FeedPage {
  std::vector<Followed<Entry>> entries;  // By ascending round.
  RoundNum through;                      // Ask for the entries after this round next.
  ClusterId cluster = {};                // Whose rounds these are; 0 at a client of groups.

  // Where to go on.
  [[nodiscard]] FeedPosition position() const { return {through, cluster}; }
  // For synod/fields.hpp.
  static auto fields(auto& m) { return std::tie(m.entries, m.through); }
  SYNOD_PRINTED(entries, through, cluster);
};

// A longer FollowOptions::wait counts as this one.
inline constexpr Duration kFollowWaitMax = std::chrono::minutes(1);
// A larger FollowOptions::bytes_max counts as this one.
inline constexpr std::uint64_t kPageBytesMax = 1u << 20;

// Options of one call for a page.
struct FollowOptions {
  // How long the call waits for an entry, before it ends with an empty page. At most a minute.
  Duration wait = std::chrono::seconds(1);
  // A page ends with the entry that reaches this size. At most 1 MiB.
  std::uint64_t bytes_max = 256u << 10;
  // The call fails if it takes this much longer than `wait`. Zero: ten seconds at a node, and
  // ClientOptions::timeout at a client.
  Duration timeout = Duration::zero();
  // Not 0: the call fails with FailedPrecondition if the cluster has another identity. The calls
  // that take a FeedPosition set it.
  ClusterId cluster = {};
  // Not for applications: a client port sets it. It returns false once the consumer has gone.
  std::function<bool()> is_awaited = nullptr;
};

// What was read from the state as it was after `round`. Follow the log after that round.
template <class Value>
struct WithRound {
  RoundNum round;  // The last one that the state had applied.
  Value value;     // The result of the function or the query.
  // Whose round that is. Only Client::async_ask_with_round() sets it; a node has it in its status.
  ClusterId cluster = {};

  // Where to follow the log from.
  [[nodiscard]] FeedPosition position() const { return {round, cluster}; }
  // For synod/fields.hpp.
  static auto fields(auto& m) { return std::tie(m.round, m.value); }
  SYNOD_PRINTED(round, value, cluster);
};

}  // namespace synod
