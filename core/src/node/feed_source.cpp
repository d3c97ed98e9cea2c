#include <synod/detail/feed_source.hpp>

#include <utility>

#include <synod/detail/encoding/number_text.hpp>
#include <synod/status.hpp>

namespace synod {

std::string to_string(const FeedPosition& position) {
  const bool is_known = position.cluster != ClusterId();
  return to_string(position.round) + (is_known ? "@" + to_string(position.cluster) : "");
}

std::optional<FeedPosition> parse_feed_position(std::string_view text) {
  const std::size_t sign = text.find('@');
  std::uint64_t round = 0;
  if (!parse_whole(text.substr(0, sign), round)) return std::nullopt;
  FeedPosition position{RoundNum(round)};
  const bool ends_well =
      sign == text.npos || parse_cluster_id(text.substr(sign + 1), position.cluster);
  return ends_well ? std::optional(position) : std::nullopt;
}

absl::Status check_history(ClusterId named, ClusterId own) {
  if (named == own || named == ClusterId() || own == ClusterId()) return absl::OkStatus();
  return absl::FailedPreconditionError(
      "the position is one of cluster " + to_string(named) + ", but this is cluster " +
      to_string(own) + ": if it was restored or recovered, begin again from a read of its state");
}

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
