#include "line_server.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <utility>

#include <asio/buffer.hpp>
#include <asio/co_spawn.hpp>
#include <asio/detached.hpp>
#include <asio/redirect_error.hpp>
#include <asio/use_awaitable.hpp>
#include <asio/write.hpp>
#include <synod/text.hpp>

#include "lines.hpp"

namespace calculator {

using asio::ip::tcp;

constexpr char kTlsHandshake = 0x16;  // The first byte that a client of TLS sends.

struct LineServer::Session : std::enable_shared_from_this<LineServer::Session> {
  Session(tcp::socket connected, std::size_t line_bytes_max)
      : socket(std::move(connected)), patience(socket.get_executor()), lines(line_bytes_max) {}

  void end() {
    asio::error_code ignored;
    ended = true;
    patience.cancel();
    socket.close(ignored);
  }

  tcp::socket socket;
  asio::steady_timer patience;  // Runs while an answer is written.
  char first = '\n';
  LineBuffer lines;
  bool busy = false;   // A line is being answered.
  bool ended = false;  // The connection is closed; what serves it has yet to notice.
  std::list<std::shared_ptr<Session>>::iterator place;  // Among all sessions.
};

struct LineServer::Shared {
  Shared(asio::any_io_executor where, Answer how, LineServerOptions what)
      : executor(std::move(where)),
        answer(std::move(how)),
        options(std::move(what)),
        listener(executor, options.callers),
        grace(executor) {}

  void forget(const Session& session) {
    sessions.erase(session.place);
    if (sessions.empty()) grace.cancel();
  }

  void end_sessions() {
    for (const auto& session : sessions) session->end();
  }

  // Ends the connection that has been idle for longest. False if all are busy.
  bool make_room() {
    const auto is_idle = [](const auto& session) { return !session->busy && !session->ended; };
    const auto idle = std::ranges::find_if(sessions, is_idle);
    if (idle != sessions.end()) (*idle)->end();
    return idle != sessions.end();
  }

  asio::any_io_executor executor;
  Answer answer;
  LineServerOptions options;
  synod::TcpListener listener;
  asio::steady_timer grace;                      // Of close_within().
  std::list<std::shared_ptr<Session>> sessions;  // The one that was active last is at the end.
  bool stopping = false;
};

LineServer::LineServer(asio::any_io_executor executor, Answer answer, LineServerOptions options)
    : shared_(
          std::make_shared<Shared>(std::move(executor), std::move(answer), std::move(options))) {}

LineServer::~LineServer() { close(); }

absl::Status LineServer::listen(const std::string& address) {
  const absl::Status status = shared_->listener.listen(address);
  if (status.ok()) return absl::OkStatus();
  return absl::UnavailableError("cannot listen for clients at " + address + ": " +
                                std::string(status.message()));
}

std::string LineServer::address() const {
  return synod::address_text(shared_->listener.endpoint());
}

void LineServer::start() {
  shared_->listener.start(
      std::bind_front(&LineServer::admit, shared_), [shared = shared_] { shared->make_room(); },
      shared_->options.on_refused);
}

void LineServer::stop() {
  shared_->stopping = true;
  shared_->listener.close();
  for (const auto& session : shared_->sessions) {
    if (!session->busy) session->end();
  }
}

void LineServer::close() {
  stop();
  shared_->end_sessions();
}

void LineServer::close_within(synod::Duration time) {
  stop();
  if (shared_->sessions.empty()) return;
  shared_->grace.expires_after(time);
  shared_->grace.async_wait(
      [shared = shared_](const asio::error_code&) { shared->end_sessions(); });
}

void LineServer::admit(const std::shared_ptr<Shared>& shared, tcp::socket socket) {
  const bool is_full = shared->sessions.size() >= shared->options.clients_max;
  if (is_full && !shared->make_room()) return;  // The client tries another node.
  asio::error_code ignored;
  socket.set_option(tcp::no_delay(true), ignored);
  auto session = std::make_shared<Session>(std::move(socket), shared->options.line_bytes_max);
  session->place = shared->sessions.insert(shared->sessions.end(), session);
  meet(shared, session);
}

// Looks at the first byte, and leaves it there.
void LineServer::meet(const std::shared_ptr<Shared>& shared,
                      const std::shared_ptr<Session>& session) {
  session->socket.async_receive(
      asio::buffer(&session->first, 1), tcp::socket::message_peek,
      [shared, session](const asio::error_code& error, std::size_t) {
        // Asio would never complete another read after the end.
        if (error) return shared->forget(*session);
        const bool is_text = session->first != '\0' && session->first != kTlsHandshake;
        if (is_text || !shared->options.not_lines) {
          return asio::co_spawn(shared->executor, serve(shared, session), asio::detached);
        }
        shared->forget(*session);
        shared->options.not_lines(std::move(session->socket));
      });
}

asio::awaitable<void> LineServer::serve(std::shared_ptr<Shared> shared,
                                        std::shared_ptr<Session> session) {
  co_await answer_lines(*shared, *session);
  session->end();
  shared->forget(*session);
}

// Reads no further before everything that it read is answered: the client's own buffers fill up
// then.
asio::awaitable<void> LineServer::answer_lines(Shared& shared, Session& session) {
  std::array<char, 4096> bytes;
  bool open = true;
  while (!shared.stopping) {
    std::optional<LineBuffer::Line> line = session.lines.next();
    if (!line.has_value() && open) {
      asio::error_code error;
      const std::size_t size = co_await session.socket.async_read_some(
          asio::buffer(bytes), asio::redirect_error(asio::use_awaitable, error));
      if (error && error != asio::error::eof) co_return;
      open = !error;
      session.lines.add(std::string_view(bytes.data(), size));
      shared.sessions.splice(shared.sessions.end(), shared.sessions, session.place);
      continue;
    }
    if (!line.has_value()) {
      // Half an operation is another one, and a client that was cut off asks again.
      if (session.lines.rest().has_value()) {
        (void)co_await write(shared, session, "error the line has no end, and was not executed\n");
      }
      co_return;
    }
    if (std::ranges::any_of(synod::split_words(line->text, 1), synod::is_word_of_http)) co_return;
    session.busy = true;
    std::string answer = "error the line is too long";
    if (!line->too_long) {
      std::string text = std::move(line->text);
      answer = co_await shared.answer(std::move(text));
    }
    answer += '\n';
    const bool written = co_await write(shared, session, std::move(answer));
    session.busy = false;
    if (!written) co_return;
  }
}

asio::awaitable<bool> LineServer::write(Shared& shared, Session& session, std::string text) {
  session.patience.expires_after(shared.options.write_timeout);
  session.patience.async_wait([held = session.shared_from_this()](const asio::error_code& stopped) {
    if (!stopped) held->end();
  });
  asio::error_code error;
  co_await asio::async_write(session.socket, asio::buffer(text),
                             asio::redirect_error(asio::use_awaitable, error));
  session.patience.cancel();
  co_return !error;
}

}  // namespace calculator
