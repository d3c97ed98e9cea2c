#include <synod/admin_port.hpp>

#include <functional>
#include <utility>
#include <vector>

#include <asio/local/stream_protocol.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include <synod/listener.hpp>

#include "client/admin/admin_commands.hpp"

namespace synod {
namespace {

using Unix = asio::local::stream_protocol;

constexpr std::size_t kCommandBytesMax = 4096;
constexpr std::size_t kOperatorsMax = 16;

}  // namespace

// One connection. It works on one line at a time, so it holds one line and one answer at most.
class AdminTalk : public std::enable_shared_from_this<AdminTalk> {
 public:
  AdminTalk(Unix::socket socket, const NodeCorePtr& core)
      : socket_(std::move(socket)), core_(core) {}

  // A last line without a newline is not run: the rest of it may be lost.
  void read_line() {
    asio::async_read_until(socket_, asio::dynamic_buffer(received_, kCommandBytesMax), '\n',
                           [self = shared_from_this()](const auto& error, std::size_t length) {
                             if (!error) return self->run_line(length);
                             if (error != asio::error::not_found) return;
                             self->say_last("error a line has at most 4096 bytes");
                           });
  }
  // A command that is under way still gets its answer.
  void close() {
    is_closing_ = true;
    asio::error_code ignored;
    if (!is_working_) socket_.close(ignored);
  }
  void say_last(std::string line) {
    asio::error_code ignored;
    socket_.non_blocking(true, ignored);
    line += '\n';
    socket_.write_some(asio::buffer(line), ignored);
    socket_.close(ignored);
  }

 private:
  void run_line(std::size_t length) {
    const NodeCorePtr core = core_.lock();
    if (core == nullptr || is_closing_) return;
    const std::string line = received_.substr(0, length);
    received_.erase(0, length);
    is_working_ = true;
    run_admin_command(core, line, [self = shared_from_this()](std::string answer) {
      self->say(std::move(answer));
    });
  }
  void say(std::string line) {
    is_working_ = false;
    if (is_closing_) return say_last(std::move(line));
    answer_ = std::move(line) + '\n';
    asio::async_write(socket_, asio::buffer(answer_),
                      [self = shared_from_this()](const auto& error, std::size_t) {
                        if (!error) self->read_line();
                      });
  }

  Unix::socket socket_;
  std::weak_ptr<NodeCore> core_;
  std::string received_;
  std::string answer_;
  bool is_working_ = false;
  bool is_closing_ = false;
};

class AdminPort::Listener : public std::enable_shared_from_this<Listener> {
 public:
  explicit Listener(const NodeCorePtr& core) : core_(core), socket_(core->executor()) {}

  // Call this first.
  absl::Status listen(const std::string& path) { return socket_.listen(path); }

  // These run on the strand.
  void start() { socket_.start(std::bind_front(&Listener::admit, shared_from_this())); }
  void close() {
    socket_.close();
    for (const std::weak_ptr<AdminTalk>& each : std::exchange(talks_, {})) {
      if (const auto talk = each.lock()) talk->close();
    }
  }

 private:
  void admit(Unix::socket socket) {
    const NodeCorePtr core = core_.lock();
    if (core == nullptr) return;
    std::erase_if(talks_, [](const auto& talk) { return talk.expired(); });
    const auto talk = std::make_shared<AdminTalk>(std::move(socket), core);
    // Connections that are idle, or whose commands hang, must not lock an operator out.
    if (talks_.size() >= kOperatorsMax) {
      if (const auto oldest = talks_.front().lock()) {
        oldest->say_last("unknown the port has 16 connections, and has closed the oldest");
      }
      talks_.erase(talks_.begin());
    }
    talks_.push_back(talk);
    talk->read_line();
  }

  std::weak_ptr<NodeCore> core_;
  UnixListener socket_;
  std::vector<std::weak_ptr<AdminTalk>> talks_;
};

// This may be the last reference to the core, which must be destroyed on its strand.
AdminPort::~AdminPort() {
  const asio::any_io_executor strand = core_->executor();
  post_to(strand, [core = std::move(core_), listener = std::move(listener_)] {
    if (listener != nullptr) listener->close();
  });
}

absl::Status AdminPort::listen(const std::string& path) {
  if (listener_ != nullptr) return absl::FailedPreconditionError("the admin port listens already");
  const auto listener = std::make_shared<Listener>(core_);
  if (const absl::Status status = listener->listen(path); !status.ok()) {
    return {status.code(),
            "cannot open the admin port " + path + ": " + std::string(status.message())};
  }
  listener_ = listener;
  core_->run([listener] { listener->start(); });
  core_->post(&NodeCore::wait_stopped, [weak = std::weak_ptr(listener)](const absl::Status&) {
    if (const auto stopped = weak.lock()) stopped->close();
  });
  return absl::OkStatus();
}

void AdminPort::ask(const NodeCorePtr& core, std::string line,
                    absl::AnyInvocable<void(std::string)> done) {
  run_admin_command(core, line, std::move(done));
}

}  // namespace synod
