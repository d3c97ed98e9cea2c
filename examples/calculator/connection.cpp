#include "connection.hpp"

#include <algorithm>
#include <thread>
#include <utility>

#include <asio/buffer.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>
#include <synod/status_line.hpp>

namespace calculator {

using asio::ip::tcp;

// No answer is longer.
constexpr std::size_t kAnswerBytesMax = 64u << 10;
// A node that has not answered for this long is left for the next one.
constexpr std::chrono::milliseconds kPatience(1000);
// After all nodes were tried.
constexpr std::chrono::milliseconds kPause(50);

namespace {

std::vector<std::string> addresses_of(const std::vector<examples::HostAndPort>& nodes) {
  std::vector<std::string> addresses;
  for (const auto& [host, port] : nodes) {
    const bool needs_brackets = host.contains(':') && !host.starts_with('[');
    addresses.push_back((needs_brackets ? '[' + host + ']' : host) + ':' + port);
  }
  return addresses;
}

}  // namespace

Connection::Connection(const ClientCommand& command)
    : nodes_(addresses_of(command.nodes)),
      cluster_(command.cluster),
      is_verbose_(command.verbosity > 0),
      socket_(io_) {}

std::optional<std::string> Connection::ask(const std::string& line, Whom whom, Deadline deadline) {
  was_sent_ = was_unanswered_ = false;
  for (std::size_t tried = 0; std::chrono::steady_clock::now() < deadline; ++tried) {
    if (tried > 0 && tried % nodes_.size() == 0) std::this_thread::sleep_for(kPause);
    const Deadline until =
        std::min<Deadline>(deadline, std::chrono::steady_clock::now() + kPatience);
    const std::string earlier = trouble_;
    if (whom == Whom::kAnyNode || reaches_member(until)) {
      was_sent_ = true;
      std::optional<std::string> answer = ask_node(line, until);
      if (answer.has_value()) {
        trouble_.clear();
        return answer;
      }
      was_unanswered_ = true;
    }
    // An attempt that the deadline has cut short says little.
    if (std::chrono::steady_clock::now() >= deadline && !earlier.empty()) trouble_ = earlier;
    nodes_.pass();
  }
  if (!trouble_.empty()) examples::log_line(std::exchange(trouble_, {}));
  return std::nullopt;
}

void Connection::turn_to_next() {
  close();
  nodes_.pass();
}

bool Connection::reaches_member(Deadline deadline) {
  if (is_member_) return true;
  const std::optional<std::string> status = ask_node("status", deadline);
  is_member_ = status.has_value() && synod::is_status_of(*status, cluster_.name, cluster_.id);
  if (!is_member_) close();
  return is_member_;
}

std::optional<std::string> Connection::ask_node(const std::string& line, Deadline deadline) {
  if (!socket_.is_open() && !connect(deadline)) return std::nullopt;
  trace("sends to", line);
  const std::string request = line + '\n';
  asio::error_code error;
  bool done = false;
  std::size_t length = 0;
  asio::async_write(
      socket_, asio::buffer(request), [&](const asio::error_code& failed, std::size_t) {
        if (failed) {
          error = failed;
          done = true;
          return;
        }
        asio::async_read_until(socket_, asio::dynamic_buffer(received_, kAnswerBytesMax), '\n',
                               [&](const asio::error_code& ended, std::size_t size) {
                                 error = ended;
                                 length = size;
                                 done = true;
                               });
      });
  const bool is_in_time = run_until(done, deadline);
  if (!is_in_time || error) {
    give_up(!is_in_time                 ? "no answer"
            : error == asio::error::eof ? "it closed the connection"
                                        : error.message());
    return std::nullopt;
  }
  std::string answer = received_.substr(0, length - 1);
  received_.erase(0, length);
  trace("receives from", answer);
  return answer;
}

bool Connection::connect(Deadline deadline) {
  const absl::StatusOr<tcp::endpoint> next = nodes_.wait_for_current();
  if (!next.ok()) {
    give_up(std::string(next.status().message()));
    return false;
  }
  asio::error_code error = synod::open_socket(socket_, next->protocol());
  bool done = static_cast<bool>(error);
  if (!done) {
    socket_.async_connect(*next, [&](const asio::error_code& ended) {
      error = ended;
      done = true;
    });
  }
  const bool is_in_time = run_until(done, deadline);
  if (!is_in_time || error) {
    give_up(is_in_time ? error.message() : "no answer");
    return false;
  }
  asio::error_code ignored;
  socket_.set_option(tcp::no_delay(true), ignored);
  return true;
}

// False where the deadline came first; then nothing runs any more.
bool Connection::run_until(const bool& done, Deadline deadline) {
  io_.restart();
  while (!done && io_.run_one_until(deadline) > 0) {
  }
  if (done) return true;
  close();
  io_.restart();
  io_.run();  // Ends what the closing cancelled.
  return false;
}

void Connection::trace(const std::string& verb, const std::string& line) const {
  if (!is_verbose_) return;
  examples::log_line("client " + verb + " " + nodes_.text() + ": " + line);
}

void Connection::give_up(const std::string& why) {
  trouble_ = nodes_.text() + ": " + why;
  close();
}

void Connection::close() {
  asio::error_code ignored;
  socket_.close(ignored);
  received_.clear();
  is_member_ = false;
}

}  // namespace calculator
