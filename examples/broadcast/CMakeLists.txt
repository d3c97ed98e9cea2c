# The roles, and a whole topology in one process.
add_library(broadcast_parts STATIC src/client.cpp src/config.cpp src/member.cpp src/reception.cpp
                                   src/sequence.cpp src/topology.cpp src/wording.cpp)
target_link_libraries(broadcast_parts PUBLIC examples_common)
synod_compile_options(broadcast_parts)

synod_add_executable(synod-abcast
  SOURCES src/client_program.cpp src/main.cpp src/member_program.cpp src/program.cpp src/standard_input.cpp
          src/tools.cpp
  DEPENDS broadcast_parts)
