// A communicator over named pipes, for Linux. Each node reads one pipe, whose path is its address,
// and all other nodes write into it.
#pragma once

#include <limits.h>

#include <array>
#include <memory>
#include <string>
#include <vector>

#include <asio/posix/stream_descriptor.hpp>
#include <synod/communicator.hpp>
#include <synod/node_options.hpp>

namespace board {

// The system writes up to PIPE_BUF bytes whole or not at all, so the packets of several senders
// never mix. A longer message is lost: give the node pipe_limits().
class PipeCommunicator final : public synod::Communicator {
 public:
  // Creates the pipe if necessary.
  [[nodiscard]] static absl::StatusOr<std::unique_ptr<synod::Communicator>> open(
      const synod::Strand& strand, const std::string& path);

  void start(const synod::LocalIdentity& self, synod::Receiver& receiver) override;
  void belong(synod::ClusterId cluster) override { self_.cluster = cluster; }
  void reach(const std::vector<synod::Member>& members) override { members_ = members; }
  void send(std::span<const synod::Outgoing> turn) override;
  void stop() override;

 private:
  PipeCommunicator(const synod::Strand& strand, std::string path, int descriptor)
      : path_(std::move(path)), pipe_(strand, descriptor) {}

  void listen();
  void take(std::span<const std::byte> packets);

  std::string path_;
  asio::posix::stream_descriptor pipe_;
  synod::LocalIdentity self_;
  synod::Receiver* receiver_ = nullptr;  // Null unless the communicator runs.
  std::vector<synod::Member> members_;
  std::array<std::byte, 65'536> buffer_;  // As large as the pipe, so a read splits no packet.
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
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
