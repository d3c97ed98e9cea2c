// File: decorations/packet_size.hpp
//
// Derives the limits of a node from the largest packet that its communicator carries. Link
// synod::recommended.
#pragma once

#include <cstdint>

#include <absl/status/status.h>

#include <synod/decorations/recommended.hpp>
#include <synod/limits.hpp>

namespace synod {

// The smallest packet that fit_into_packets() accepts.
inline constexpr std::uint32_t kPacketBytesMin = 16u << 10;

// Lowers the limits, and the size of delegation's messages, so that the packets of a
// PacketCommunicator have at most `packet_bytes`. It raises none. Call it with the same size at all
// nodes, before you make them. InvalidArgument, without a change: the size is below
// kPacketBytesMin.
//
// An entry may then have a little less than half a packet, because a proposal also carries earlier
// entries and commits. The commits limit the window, to about 460 rounds for a UDP datagram. The
// list of skipped rounds may still outgrow a packet of less than 40 KiB.
[[nodiscard]] absl::Status fit_into_packets(std::uint32_t packet_bytes, Limits& limits,
                                            DecorationList& decorations);

}  // namespace synod
