// File: feed_page.hpp
//
// What a consumer of the log asks for and gets, at a node (synod/feed.hpp) or through a client
// (synod/client.hpp). See docs/how-to/follow.md.
#pragma once

#include <chrono>
#include <cstdint>
#include <tuple>
#include <vector>

#include <synod/types.hpp>

namespace synod {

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

  // For synod/fields.hpp.
  static auto fields(auto& m) { return std::tie(m.entries, m.through); }
  SYNOD_PRINTED(entries, through);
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
};

// What was read from the state as it was after `round`. Follow the log after that round.
template <class Value>
struct WithRound {
  RoundNum round;  // The last one that the state had applied.
  Value value;     // The result of the function or the query.

  // For synod/fields.hpp.
  static auto fields(auto& m) { return std::tie(m.round, m.value); }
  SYNOD_PRINTED(round, value);
};

}  // namespace synod
