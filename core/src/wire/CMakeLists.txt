find_package(ISAL REQUIRED)

# Apart from the codec, because the journal sums its blocks in the same way.
synod_add_library(checksum
  SOURCES checksum.cpp
  PRIVATE_DEPENDS ISAL::isal)

synod_add_library(wire
  SOURCES codec.cpp frame.cpp gathered_bytes.cpp ../compat/api/wire/communicator_adapter.cpp
  DEPENDS synod::protocol_values absl::statusor
  PRIVATE_DEPENDS synod::checksum absl::status)
# The contract test of communicators needs the adapter, and its users may link only synod::node.
target_link_libraries(synod_node INTERFACE synod::wire)
