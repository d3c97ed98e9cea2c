#include "prelude.hpp"
using namespace std::chrono_literals;
namespace docs_how_to_follow_12 {
#line 12 "docs/how-to/follow.md"
void prepare(synod::Node<MyState>& node) { node.decorate<synod::Feed>({.keep_bytes = 4ull << 30}); }

asio::awaitable<absl::Status> print_all(synod::Node<MyState>& node, synod::RoundNum after) {
  for (;;) {
    const auto page = co_await synod::async_follow(node, after, asio::use_awaitable);
    if (!page.ok()) co_return page.status();
    for (const synod::Followed<MyEntry>& each : page->entries) std::printf("%d\n", each.entry.value);
    after = page->through;
  }
}
}  // namespace
