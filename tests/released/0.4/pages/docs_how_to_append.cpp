#include "prelude.hpp"
using namespace std::chrono_literals;
namespace docs_how_to_append_8 {
#line 8 "docs/how-to/append.md"
asio::awaitable<void> append_and_read(synod::Node<MyState>& node) {
  const MyEntry entry{5};
  const absl::StatusOr<MyState::Outcome> outcome = co_await node.async_append(entry, asio::use_awaitable);
  if (!outcome.ok()) std::cerr << outcome.status().message() << '\n';

  const auto value_of = [](const MyState& state) { return state.value; };
  const absl::StatusOr<int> value = co_await node.async_read(value_of, asio::use_awaitable);
  if (value.ok()) std::cout << *value << '\n';
}
}  // namespace
namespace docs_how_to_append_61 {
#line 61 "docs/how-to/append.md"
void append_in_order(synod::Node<MyState>& node) {
  synod::AppendOptions ordered;
  ordered.stream = synod::make_ordered_stream();
  for (int value = 1; value <= 1000; ++value) {
    node.async_append(MyEntry{value}, ordered, [](const absl::StatusOr<int>& outcome) {
      if (!outcome.ok()) std::cerr << outcome.status().message() << '\n';
    });
  }
}
}  // namespace
