// File: typed_page.hpp
//
// Gives the entries of a page their type. Not for applications: they use synod/feed.hpp or
// synod/client.hpp.
#pragma once

#include <string>
#include <utility>

#include <absl/status/statusor.h>

#include <synod/feed_page.hpp>
#include <synod/state.hpp>
#include <synod/status.hpp>

namespace synod {

// The page ends before an entry that does not decode, so the next call fails with its round.
template <class Entry>
[[nodiscard]] absl::StatusOr<FeedPage<Entry>> typed_page(absl::StatusOr<FeedPage<Payload>> bytes) {
  if (!bytes.ok()) return std::move(bytes).status();
  FeedPage<Entry> page{{}, bytes->through, bytes->cluster};
  page.entries.reserve(bytes->entries.size());
  for (const Followed<Payload>& each : bytes->entries) {
    Entry entry{};
    const std::string wrong = decode_value(each.entry.bytes(), entry);
    if (!wrong.empty() && page.entries.empty()) {
      return to_status({.kind = AppendErrorKind::kInvalid,
                        .fate = Fate::kDidNotHappen,
                        .detail = "the entry of round " + to_string(each.round) + ": " + wrong +
                                  ". This program may be older than the cluster"});
    }
    if (!wrong.empty()) {
      page.through = each.round.previous();
      break;
    }
    page.entries.push_back({each.round, each.id, std::move(entry)});
  }
  return page;
}

}  // namespace synod
