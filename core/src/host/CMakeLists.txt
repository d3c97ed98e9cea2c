# The POSIX file system is a target of its own, so that the journal's commands need no Asio.
add_subdirectory(posix)

synod_add_library(host
  SOURCES
    asio_runtime.cpp
    bound_handler.cpp
    context_member.cpp
    fault_injector.cpp
    hosted_node.cpp
    in_process_communicator.cpp
    multicast_communicator.cpp
    multicast_datagram.cpp
    multicast_parts.cpp
    multicast_socket.cpp
    node_backups.cpp
    node_factories.cpp
    node_link.cpp
    node_options.cpp
    node_owner.cpp
    tcp_address.cpp
    tcp_communicator.cpp
    tcp_connection.cpp
    tcp_frames.cpp
    tcp_hello.cpp
    tcp_peer.cpp
    tcp_send_queue.cpp
    tracer.cpp
  DEPENDS synod::node synod::wire synod::posix synod::journal synod::state
          Asio::asio absl::any_invocable absl::status absl::statusor
  PRIVATE_DEPENDS synod::checksum)
# Asio finds aligned_alloc only in files that include a standard header before it. All files have to agree: one
# frees what another one allocated.
target_compile_definitions(synod_host PUBLIC ASIO_HAS_STD_ALIGNED_ALLOC=1)
