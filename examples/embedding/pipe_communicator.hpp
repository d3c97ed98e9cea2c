// A communicator over named pipes, for Linux. Each node reads one pipe, whose path is its address,
// and all other nodes write into it.
#pragma once

#include <limits.h>

#include <array>
#include <memory>
#include <span>
#include <string>

#include <asio/posix/stream_descriptor.hpp>
#include <synod/node_options.hpp>
#include <synod/packet_communicator.hpp>

namespace board {

// The system writes up to PIPE_BUF bytes whole or not at all, so the packets of several senders
// never mix. A longer message is lost: give the node pipe_limits().
class PipeCommunicator final : public synod::PacketCommunicator {
 public:
  // Creates the pipe if necessary.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<synod::Communicator>> open(
      const synod::Strand& strand, const std::string& path);

 private:
  PipeCommunicator(const synod::Strand& strand, const std::string& path, int descriptor)
      : PacketCommunicator(strand, path), pipe_(strand, descriptor) {
    listen();
  }

  void send_packet(const std::string& path, std::span<const std::byte> packet) override;
  void listen();

  asio::posix::stream_descriptor pipe_;
  std::array<std::byte, 65'536> buffer_;  // As large as the pipe, so a read splits no packet.
};

// Entries of up to 1 KiB, and messages that fit into a packet.
[[nodiscard]] inline synod::Limits pipe_limits() {
  synod::Limits limits;
  limits.entry_bytes_max = limits.batch_bytes_max = limits.fetch_bytes_max = PIPE_BUF / 4;
  limits.promise_page_bytes_max = limits.snapshot_chunk_bytes = PIPE_BUF / 4;
  limits.batch_entries_max = limits.fetch_entries_max = limits.promise_page_entries_max = 16;
  return limits;
}

}  // namespace board
