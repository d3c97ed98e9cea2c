// A frame for a write that gathers its bytes from several places.
#pragma once

#include <synod/wire.hpp>

#include "wire/frame.hpp"
#include "wire/gathered_bytes.hpp"

namespace synod::wire {

// It has the same bytes as encode_frame() writes.
class GatheredFrame : public GatheredBytes {
 public:
  using GatheredBytes::GatheredBytes;

  // Replaces the content, and reuses the buffer.
  void assign(const Envelope& envelope, const Message& message) {
    std::byte* const header = GatheredBytes::assign(kFrameHeaderBytes, message).data();
    write_header(envelope, message, size() - kFrameHeaderBytes, checksum_from(kFrameHeaderBytes),
                 header);
  }
};

}  // namespace synod::wire
