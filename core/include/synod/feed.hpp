// File: feed.hpp
//
// Follows the log: reads the entries that took effect from a round on, in order and without a gap.
// Link synod::follow, and see docs/how-to/follow.md.
//
//   node.decorate<synod::Feed>({.keep_bytes = 1u << 30});  // At every node, before the start.
//   for (synod::FeedPosition after;;) {
//     auto page = co_await synod::async_follow(node, after, asio::use_awaitable);
//     if (!page.ok()) break;
//     for (const auto& each : page->entries) publish(each.round, each.entry);
//     after = page->position();
//   }
//
// The node describes each snapshot in a small file. If it cannot write that file before the next
// snapshot, all earlier entries go, whatever Feed::Options::keep_bytes allows.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <string_view>
#include <type_traits>
#include <utility>

#include <absl/status/statusor.h>

#include <synod/detail/feed_source.hpp>
#include <synod/detail/or_silence.hpp>
#include <synod/detail/typed_page.hpp>
#include <synod/feed_page.hpp>
#include <synod/request_options.hpp>

namespace synod {

// Serves the consumers of one node, and those of its ClientPort. It reads one piece of the journal
// at a time, and keeps nothing for a consumer that does not ask.
class Feed final : public FeedSource {
 public:
  // The name of the decoration.
  static constexpr std::string_view kName = FeedSource::kName;

  // The nodes of a cluster may have different ones.
  struct Options {
    // The disk space for the parts of the journal that the node itself no longer needs. Beyond it,
    // or if the disk is full, the oldest go. Only synod::journal() can keep any. The disk
    // counts as full below eight segments (128 MiB) of free space. Each write takes at least one
    // sector, and up to a quarter of the space can be unused.
    std::uint64_t keep_bytes = 1u << 30;
    // The latest entries, for consumers that keep up.
    std::uint64_t memory_bytes = 8u << 20;
    // How many positions in the journal the node remembers, for consumers that are further behind.
    // Together they hold about 128 MiB at most. Any other call reads a piece of the journal again.
    std::size_t readers_max = 256;
    // Calls that wait. One more fails with kOverloaded.
    std::size_t calls_max = 4096;
  };

  Feed() : Feed(Options()) {}
  explicit Feed(Options options);
  ~Feed() override;

  // On the node's executor only; other callers use release_feed().
  void release(RoundNum through);

  [[nodiscard]] std::string_view name() const override { return kName; }
  void attach(Storage& storage) override;
  void follow(RoundNum after, FollowOptions options, PageDone done) override;
  void on_start(DecorationContext& context) override;
  void on_event(DecorationContext& context, const Event& event) override;
  [[nodiscard]] Timestamp deadline() const override;
  void on_deadline(DecorationContext& context) override;
  void on_shut_down(DecorationContext& context) override;
  [[nodiscard]] bool ignores_entries(EntryStage stage) const override {
    return stage == EntryStage::kAppended;
  }

 private:
  class Implementation;
  std::unique_ptr<Implementation> implementation_;
};

// Gets the next entries after round `after`; 0 is the beginning of the log:
// void(absl::StatusOr<FeedPage<Entry>>). OutOfRange: this node does not have them, but another one
// may. InvalidArgument: the node has no Feed, the log has not reached `after`, or the next entry
// does not decode. After any other error, call again.
template <class AnyNode, class Token>
auto async_follow(AnyNode& node, RoundNum after, FollowOptions options, Token&& token) {
  using Typed = AnyNode::Entry;
  const auto start = [after, options](const std::shared_ptr<NodeLink>& link, auto done,
                                      const auto& /*cancellation*/) {
    follow_at(*link, after, options,
              [done = std::move(done)](absl::StatusOr<FeedPage<Payload>> page) mutable {
                done(typed_page<Typed>(std::move(page)));
              });
  };
  return node.template async_call<absl::StatusOr<FeedPage<Typed>>>(start,
                                                                   std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_follow(AnyNode& node, RoundNum after, Token&& token) {
  return async_follow(node, after, FollowOptions(), std::forward<Token>(token));
}
// The same after a position. FailedPrecondition: it is one of another cluster, such as this one
// before a restore.
template <class AnyNode, class Token>
auto async_follow(AnyNode& node, std::same_as<FeedPosition> auto after, FollowOptions options,
                  Token&& token) {
  options.cluster = after.cluster;
  return async_follow(node, after.round, options, std::forward<Token>(token));
}
template <class AnyNode, class Token>
auto async_follow(AnyNode& node, std::same_as<FeedPosition> auto after, Token&& token) {
  return async_follow(node, after, FollowOptions(), std::forward<Token>(token));
}

// For an OutOfRange of async_follow(): the round after which to ask another node. It may lie above
// `after`, if the rounds between had nothing for the consumer. The other node may lack those.
[[nodiscard]] RoundNum round_before_gap(const absl::Status& gone);

// As Node::async_read(), and tells which round the function has seen:
// void(absl::StatusOr<WithRound<its result, or Silence for void>>).
template <template <class> class AnyNode, class S, class Function, class Token>
auto async_read_with_round(AnyNode<S>& node, ReadOptions options, const Function& function,
                           Token&& token) {
  if constexpr (OnDisk<S>) {
    auto read = [own = function](const S& state, S::Database::View& view) mutable {
      using Value = OrSilence<std::decay_t<decltype(own(state, view))>>;
      return WithRound<Value>{view.round(), call_or_silence(own, state, view)};
    };
    return node.async_read(options, read, std::forward<Token>(token));
  } else {
    using Value = OrSilence<std::decay_t<std::invoke_result_t<Function&, const S&>>>;
    // The core calls the function, so it lives.
    auto read = [function, core = node.core().get()](const S& state) mutable {
      return WithRound<Value>{core->view().applied, call_or_silence(function, state)};
    };
    return node.async_read(options, read, std::forward<Token>(token));
  }
}

// No consumer needs the entries up to round `through` any more, so this node may free their space
// before it reaches Feed::Options::keep_bytes. From any thread. A node that does not run ignores
// it.
void release_feed(NodeLink& node, RoundNum through);
template <class AnyNode>
  requires(!std::is_base_of_v<NodeLink, AnyNode>)
void release_feed(AnyNode& node, RoundNum through) {
  release_feed(*link_to(node.core()), through);
}

}  // namespace synod
