// Does not compile with g++ 12, and says why: see the CMakeLists.txt beside this file.
#include <string>

#include <asio/awaitable.hpp>
#include <asio/this_coro.hpp>
#include <asio/use_awaitable.hpp>
#include <synod/client.hpp>

#include "integration/items.hpp"

asio::awaitable<void> use(synod::Node<synod::test::Items>& node) {
  // error: make it a variable first
  (void)co_await node.async_append(synod::test::Put{"k", "v"}, asio::use_awaitable);
  // error: make it a variable first
  (void)co_await node.async_append(synod::test::Erase("k"), asio::use_awaitable);
  // error: make it a variable first
  (void)co_await node.async_read(
      synod::kStale, [key = std::string("k")](const auto& all) { return all.items.count(key); },
      asio::use_awaitable);
  // error: get the executor in a statement
  synod::Client<synod::test::Items> client(co_await asio::this_coro::executor,
                                           {.cluster = "items"});
  // error: get the executor in a statement
  synod::Node<synod::test::Items> another(asio::make_strand(co_await asio::this_coro::executor),
                                          {.cluster = "items"}, synod::tcp("127.0.0.1:0"),
                                          synod::journal("items"));
}
