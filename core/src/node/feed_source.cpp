#include <synod/detail/feed_source.hpp>

#include <utility>

#include <synod/status.hpp>

namespace synod {

void follow_at(NodeLink& node, RoundNum after, FollowOptions options, PageDone done) {
  node.run([after, options,
            done = std::move(done)](const absl::StatusOr<NodeLink::Decorations>& all) mutable {
    if (!all.ok()) return done(all.status());
    for (Decoration* const each : *all) {
      auto* const feed = dynamic_cast<FeedSource*>(each);
      if (feed != nullptr) return feed->follow(after, options, std::move(done));
    }
    done(to_status({.kind = AppendErrorKind::kInvalid,
                    .fate = Fate::kDidNotHappen,
                    .detail = "this node has no feed: call decorate<synod::Feed>() before its "
                              "start"}));
  });
}

}  // namespace synod
