find_package(ISAL REQUIRED)

# Apart from the codec, because the journal sums its blocks in the same way.
synod_add_library(checksum
  SOURCES checksum.cpp
  PRIVATE_DEPENDS ISAL::isal)

synod_add_library(wire
  SOURCES codec.cpp frame.cpp gathered_bytes.cpp
  DEPENDS synod::protocol_values absl::statusor
  PRIVATE_DEPENDS synod::checksum absl::status)
