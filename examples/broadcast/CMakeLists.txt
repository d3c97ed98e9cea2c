# The roles, and a whole topology in one process.
add_library(broadcast_parts STATIC client.cpp config.cpp member.cpp reception.cpp sequence.cpp
                                   topology.cpp wording.cpp)
target_link_libraries(broadcast_parts PUBLIC examples_common)
synod_compile_options(broadcast_parts)

synod_add_executable(synod-abcast
  SOURCES client_program.cpp main.cpp member_program.cpp program.cpp standard_input.cpp tools.cpp
  DEPENDS broadcast_parts)
