// File: line_server.hpp
//
// A TCP port at which clients ask by lines. Whatever a client sends or fails to read costs bounded
// memory, and others notice nothing of it.
#pragma once

#include <cstddef>
#include <functional>
#include <list>
#include <memory>
#include <string>

#include <absl/status/status.h>
#include <asio/any_io_executor.hpp>
#include <asio/awaitable.hpp>
#include <asio/ip/tcp.hpp>
#include <asio/steady_timer.hpp>

#include <synod/listener.hpp>
#include <synod/types.hpp>

namespace calculator {

struct LineServerOptions {
  std::size_t line_bytes_max = 4096;
  // Past this limit the server closes the connection that has been idle for longest.
  std::size_t clients_max = 4096;
  // The server closes the connection of a client that accepts no answer for this long.
  synod::Duration write_timeout = std::chrono::seconds(30);
  // Is given the connections that begin with a zero byte or with TLS, which no line does.
  std::function<void(asio::ip::tcp::socket)> not_lines = {};
  synod::Callers callers = synod::Callers::kOwner;
  // Is told why a caller was refused.
  std::function<void(const std::string&)> on_refused = [](const std::string&) {};
};

// Everything is called on one thread, which also runs the executor.
class LineServer {
 public:
  // Answers one line; the answer has no end of line. Called for the lines of a client one after the
  // other, for those of different clients at once.
  using Answer = std::function<asio::awaitable<std::string>(std::string line)>;

  LineServer(asio::any_io_executor executor, Answer answer, LineServerOptions options = {});
  ~LineServer();
  LineServer(const LineServer&) = delete;
  LineServer& operator=(const LineServer&) = delete;

  // Binds "host:port"; may resolve a name, and then blocks. The error names the address.
  [[nodiscard]] absl::Status listen(const std::string& address);
  // What was bound, as "host:port".
  [[nodiscard]] std::string address() const;
  // Serves from now on. Requires: listen() succeeded.
  void start();
  // Takes no more clients and no more lines; answers that are under way still leave.
  void stop();
  // Ends every connection at once.
  void close();
  // Like stop(), but ends the connections whose answers have not left within this time.
  void close_within(synod::Duration time);

 private:
  struct Session;
  struct Shared;

  static void admit(const std::shared_ptr<Shared>& shared, asio::ip::tcp::socket socket);
  static asio::awaitable<void> serve(std::shared_ptr<Shared> shared,
                                     std::shared_ptr<Session> session);
  static void meet(const std::shared_ptr<Shared>& shared, const std::shared_ptr<Session>& session);
  static asio::awaitable<void> answer_lines(Shared& shared, Session& session);
  static asio::awaitable<bool> write(Shared& shared, Session& session, std::string text);

  std::shared_ptr<Shared> shared_;  // Outlives the server for as long as a connection ends.
};

}  // namespace calculator
