#include "pipe_communicator.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstring>

namespace board {
namespace {

// With O_RDWR a pipe never blocks, ends, or raises SIGPIPE because its other end is closed.
int open_pipe(const std::string& path) {
  struct stat file;
  errno = EEXIST;  // If it is another kind of file.
  if (stat(path.c_str(), &file) != 0 || !S_ISFIFO(file.st_mode)) return -1;
  return ::open(path.c_str(), O_RDWR | O_NONBLOCK | O_CLOEXEC);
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

// The packet is lost if the pipe is missing or full, or if its node is down. The node repeats it.
void PipeCommunicator::send_packet(const std::string& path, std::span<const std::byte> packet) {
  synod::Bytes with_length;
  synod::ByteWriter(with_length).bytes(packet);
  const int pipe = with_length.size() <= PIPE_BUF ? open_pipe(path) : -1;
  if (pipe < 0) return;
  [[maybe_unused]] const ssize_t written = write(pipe, with_length.data(), with_length.size());
  close(pipe);
}

void PipeCommunicator::listen() {
  const auto on_read = [this](asio::error_code error, std::size_t size) {
    if (error) return;
    for (synod::ByteReader in({buffer_.data(), size}); in.ok() && in.left() > 0;) {
      deliver(in.bytes(PIPE_BUF));
    }
    listen();
  };
  pipe_.async_read_some(asio::buffer(buffer_), while_alive(on_read));
}

}  // namespace board
