// A program on Boost.Asio that embeds a node. It adds 1, 2 and 3, and prints each total.
#include <functional>
#include <iostream>
#include <memory>
#include <utility>

#include <boost/asio/associated_executor.hpp>
#include <boost/asio/async_result.hpp>
#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>

#include "counter.hpp"

namespace {

namespace net = boost::asio;
using Total = absl::StatusOr<std::int64_t>;

// Counter::add() for any completion token of Boost.Asio: void(Total). The handler runs on its own
// executor, or else on `io`. Both count the call as work.
template <class Token>
auto async_add(net::io_context& io, counter::Counter& counter, std::int64_t summand,
               Token&& token) {
  const auto begin = [&io, &counter, summand](auto handler) {
    auto executor = net::prefer(net::get_associated_executor(handler, io.get_executor()),
                                net::execution::outstanding_work.tracked);
    // A std::function must be copyable, and a handler is not.
    auto kept = std::make_shared<decltype(handler)>(std::move(handler));
    counter.add(summand, [executor, kept](Total total) {
      net::post(executor, std::bind_front(std::move(*kept), std::move(total)));
    });
  };
  return net::async_initiate<Token, void(Total)>(begin, token);
}

// Adds the numbers from `summand` to 3, one after the other. An error goes to `status`.
void count_from(std::int64_t summand, net::io_context& io, counter::Counter& counter,
                absl::Status& status) {
  async_add(io, counter, summand, [&, summand](const Total& total) {
    status = total.status();
    if (!status.ok()) return;
    std::cout << *total << '\n';
    if (summand < 3) count_from(summand + 1, io, counter, status);
  });
}

}  // namespace

int main(int count, char** arguments) {
  if (count != 3) {
    std::cerr << "usage: synod-boost-counter HOST:PORT DIRECTORY\n";
    return 2;
  }
  net::io_context io;  // It outlives the counter, whose last calls post to it.
  counter::Counter counter(arguments[1], arguments[2]);
  absl::Status status = counter.start();
  if (status.ok()) count_from(1, io, counter, status);
  io.run();
  if (!status.ok()) std::cerr << std::string(status.message()) + '\n';
  return status.ok() ? 0 : 1;
}
