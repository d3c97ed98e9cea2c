// File: feed_source.hpp
//
// What a node and its client port know of a Feed, so that they need not link it. Not for
// applications: they use synod/feed.hpp.
#pragma once

#include <string_view>

#include <absl/functional/any_invocable.h>
#include <absl/status/statusor.h>

#include <synod/bytes.hpp>
#include <synod/decoration.hpp>
#include <synod/feed_page.hpp>
#include <synod/node_link.hpp>

namespace synod {

class Storage;  // synod/storage.hpp

using PageDone = absl::AnyInvocable<void(absl::StatusOr<FeedPage<Payload>>)>;

// Call it on the node's thread.
class FeedSource : public Decoration {
 public:
  static constexpr std::string_view kName = "feed";

  // Called once, before the storage is loaded.
  virtual void attach(Storage& storage) = 0;
  // A turn of the node must follow. `done` may run inside this call or inside a turn.
  virtual void follow(RoundNum after, FollowOptions options, PageDone done) = 0;
};

// FailedPrecondition if the cluster `own` is not the one whose rounds a consumer has `named`.
// Either may be 0.
[[nodiscard]] absl::Status check_history(ClusterId named, ClusterId own);

// From any thread: asks the node's feed. kInvalid if it has none.
void follow_at(NodeLink& node, RoundNum after, FollowOptions options, PageDone done);

}  // namespace synod
