#include "client/admin/admin_talks.hpp"

#include <utility>

#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include "client/admin/admin_commands.hpp"

namespace synod {

// The transport of one connection. At most one read or write is pending.
class AdminWire {
 public:
  using Transferred = tcp_detail::Stream::Transferred;

  virtual ~AdminWire() = default;
  virtual void read_line(std::string& received, Transferred done) = 0;
  virtual void write(const std::string& line, Transferred done) = 0;
  // Sends what fits without waiting, and closes.
  virtual void end_with(std::string line) = 0;
};

namespace {

constexpr std::size_t kCommandBytesMax = 4096;
constexpr std::size_t kOperatorsMax = 16;

template <class Transport>
class AdminWireOn final : public AdminWire {
 public:
  explicit AdminWireOn(std::shared_ptr<Transport> transport) : transport_(std::move(transport)) {}

  void read_line(std::string& received, Transferred done) override {
    asio::async_read_until(*transport_, asio::dynamic_buffer(received, kCommandBytesMax), '\n',
                           std::move(done));
  }
  void write(const std::string& line, Transferred done) override {
    asio::async_write(*transport_, std::vector<asio::const_buffer>{asio::buffer(line)},
                      std::move(done));
  }
  void end_with(std::string line) override { end(*transport_, line); }

 private:
  static void end(asio::local::stream_protocol::socket& socket, std::string& line) {
    asio::error_code ignored;
    (void)socket.non_blocking(true, ignored);
    socket.write_some(asio::buffer(line), ignored);
    (void)socket.close(ignored);
  }
  static void end(tcp_detail::Stream& stream, std::string& line) {
    iovec all = {line.data(), line.size()};
    (void)stream.write_now({&all, 1});
    stream.close();
  }

  std::shared_ptr<Transport> transport_;
};

template <class Transport>
std::unique_ptr<AdminWire> admin_wire_on(std::shared_ptr<Transport> transport) {
  return std::make_unique<AdminWireOn<Transport>>(std::move(transport));
}

}  // namespace

class AdminTalk : public std::enable_shared_from_this<AdminTalk> {
 public:
  AdminTalk(std::unique_ptr<AdminWire> wire, AdminTalks::Run run)
      : wire_(std::move(wire)), run_(std::move(run)) {}

  // A last line without a newline is not run: the rest of it may be lost.
  void read_line() {
    wire_->read_line(received_, [self = shared_from_this()](const auto& error, std::size_t length) {
      if (!error) return self->run_line(length);
      if (error == asio::error::not_found) self->say_last("error a line has at most 4096 bytes");
    });
  }
  void say(const std::string& line) {
    is_working_ = false;
    if (is_closing_) return say_last(line);
    answer_ = line + '\n';
    wire_->write(answer_, [self = shared_from_this()](const auto& error, std::size_t) {
      if (!error) self->read_line();
    });
  }
  void say_last(const std::string& line) {
    is_closing_ = true;
    wire_->end_with(line + '\n');
  }
  void close() {
    is_closing_ = true;
    if (!is_working_) wire_->end_with({});
  }

 private:
  void run_line(std::size_t length) {
    if (is_closing_) return;
    const std::string line = received_.substr(0, length);
    received_.erase(0, length);
    is_working_ = true;
    run_(line, [self = shared_from_this()](const std::string& answer) { self->say(answer); });
  }

  std::unique_ptr<AdminWire> wire_;
  AdminTalks::Run run_;
  std::string received_;
  std::string answer_;
  bool is_working_ = false;
  bool is_closing_ = false;
};

void AdminTalks::admit(asio::local::stream_protocol::socket socket, Run run) {
  const auto talk = std::make_shared<AdminTalk>(
      admin_wire_on(std::make_shared<decltype(socket)>(std::move(socket))), std::move(run));
  add(talk);
  talk->read_line();
}

void AdminTalks::admit(std::shared_ptr<tcp_detail::Stream> stream, Run run) {
  auto guarded = [run = std::move(run)](const std::string& line, Done done) {
    if (!writes_where_it_is_told(line)) return run(line, std::move(done));
    done(
        "failed `backup` writes to any directory of the node's machine, so it works only there, "
        "with --admin SOCKET");
  };
  const auto talk = std::make_shared<AdminTalk>(admin_wire_on(std::move(stream)), guarded);
  add(talk);
  talk->say("ok");
}

// Connections that are idle, or whose commands hang, must not lock an operator out.
void AdminTalks::add(const std::shared_ptr<AdminTalk>& talk) {
  std::erase_if(talks_, [](const auto& each) { return each.expired(); });
  if (talks_.size() >= kOperatorsMax) {
    if (const auto oldest = talks_.front().lock()) {
      oldest->say_last("unknown the port has 16 connections, and has closed the oldest");
    }
    talks_.erase(talks_.begin());
  }
  talks_.push_back(talk);
}

void AdminTalks::close() {
  for (const std::weak_ptr<AdminTalk>& each : std::exchange(talks_, {})) {
    if (const auto talk = each.lock()) talk->close();
  }
}

}  // namespace synod
