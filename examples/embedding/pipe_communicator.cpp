#include "pipe_communicator.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include <synod/wire.hpp>

namespace board {
namespace {

// With O_RDWR a pipe never blocks, ends, or raises SIGPIPE because its other end is closed.
int open_pipe(const std::string& path) {
  struct stat file;
  errno = EEXIST;  // If it is another kind of file.
  if (stat(path.c_str(), &file) != 0 || !S_ISFIFO(file.st_mode)) return -1;
  return ::open(path.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC);
}

// The packet is lost if the pipe is missing or full, or if its node is down. The node repeats it.
void write_to(const std::string& path, const synod::Bytes& packet) {
  const int pipe = packet.size() <= PIPE_BUF ? open_pipe(path) : -1;
  if (pipe < 0) return;
  [[maybe_unused]] const ssize_t written = write(pipe, packet.data(), packet.size());
  close(pipe);
}

}  // namespace

absl::StatusOr<std::unique_ptr<synod::Communicator>> PipeCommunicator::open(
    const synod::Strand& strand, const std::string& path) {
  // It may be there from an earlier start.
  const int pipe = mkfifo(path.c_str(), 0600) == 0 || errno == EEXIST ? open_pipe(path) : -1;
  if (pipe < 0)
    return absl::UnavailableError("cannot open " + path +
                                  " as a named pipe: " + std::strerror(errno));
  fcntl(pipe, F_SETPIPE_SZ, static_cast<int>(sizeof(buffer_)));
  return std::unique_ptr<synod::Communicator>(new PipeCommunicator(strand, path, pipe));
}

void PipeCommunicator::start(const synod::LocalIdentity& self, synod::Receiver& receiver) {
  self_ = self;
  receiver_ = &receiver;
  listen();
}

// A packet is the sender's address and a frame, each with its length.
void PipeCommunicator::send(std::span<const synod::Outgoing> turn) {
  if (receiver_ == nullptr) return;
  for (const synod::Outgoing& outgoing : turn) {
    synod::Bytes frame, packet;
    synod::encode_frame({self_.cluster, self_.id, self_.incarnation}, outgoing.message, frame);
    synod::ByteWriter(packet).text(path_);
    synod::ByteWriter(packet).bytes(frame);
    for (const synod::Member& member : members_) {
      if (std::ranges::count(outgoing.to, member.id) > 0) write_to(member.address, packet);
    }
  }
}

void PipeCommunicator::stop() {
  receiver_ = nullptr;
  asio::error_code ignored;
  pipe_.close(ignored);
}

void PipeCommunicator::listen() {
  pipe_.async_read_some(asio::buffer(buffer_), [this, alive = std::weak_ptr(alive_)](
                                                   asio::error_code error, std::size_t size) {
    if (alive.expired() || receiver_ == nullptr) return;  // `this` may be gone.
    if (error) return receiver_->warn("cannot read " + path_ + ": " + error.message());
    take({buffer_.data(), size});
    if (receiver_ != nullptr) listen();
  });
}

// The node gets all messages in one call, so it handles them with one write.
void PipeCommunicator::take(std::span<const std::byte> packets) {
  std::vector<synod::Received> received;
  for (synod::ByteReader in(packets); in.ok() && in.left() > 0;) {
    const std::string_view address = in.text(PIPE_BUF);
    auto decoded = synod::decode_frame(nullptr, in.bytes(PIPE_BUF), {});
    if (!decoded.ok()) continue;
    const synod::Envelope& sender = decoded->first;
    const bool reached = std::ranges::any_of(members_, [&](const synod::Member& member) {
      return member.id == sender.from && member.address == address;
    });
    received.push_back(
        {sender.from, sender.incarnation, std::move(decoded->second), sender.cluster, reached});
  }
  if (!received.empty()) receiver_->receive(received);
}

}  // namespace board
