#include <synod/decorations/packet_size.hpp>

#include <algorithm>
#include <string>

#include "built_decorations.hpp"

namespace synod {

class Delegation;  // It stays incomplete unless it is built.

namespace {

// For the sender's address, the frame's header, the other fields, and a vote of the default size.
constexpr std::uint32_t kPacketReserve = 6u << 10;
// For the id of one committed entry, and its share in the header of its run.
constexpr std::uint32_t kCommitBytes = 32;

template <class Number>
void lower_to(Number& limit, std::uint32_t most) {
  limit = std::min<Number>(limit, most);
}

template <class Forwarder>
void lower_messages([[maybe_unused]] DecorationList& decorations,
                    [[maybe_unused]] std::uint32_t most) {
  if constexpr (requires { sizeof(Forwarder); }) {
    for (const std::unique_ptr<Decoration>& each : decorations) {
      auto* const forwarder = dynamic_cast<Forwarder*>(each.get());
      if (forwarder == nullptr) continue;
      typename Forwarder::Options options = forwarder->options();
      lower_to(options.message_bytes, most);
      forwarder->set_options(options);
    }
  }
}

}  // namespace

// The largest message is a proposal: a full batch, one more entry, and the commits of a window.
absl::Status fit_into_packets(std::uint32_t packet_bytes, Limits& limits,
                              DecorationList& decorations) {
  if (packet_bytes < kPacketBytesMin) {
    return absl::InvalidArgumentError("a packet must hold at least " +
                                      std::to_string(kPacketBytesMin) + " bytes, not " +
                                      std::to_string(packet_bytes));
  }
  const std::uint32_t room = packet_bytes - kPacketReserve;
  lower_to(limits.entry_bytes_max, room / 2);
  lower_to(limits.batch_bytes_max, room / 4);
  lower_to(limits.window_max, room / 4 / kCommitBytes);
  lower_to(limits.fetch_bytes_max, room / 2);
  lower_to(limits.promise_page_bytes_max, room / 2);
  lower_to(limits.snapshot_chunk_bytes, room);
  lower_messages<Delegation>(decorations, room / 2);
  return absl::OkStatus();
}

}  // namespace synod
