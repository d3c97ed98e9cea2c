# Programs written against Synod 0.2.0 (commit 10fef325). Later releases must compile and pass them
# unchanged.
#
#   cmake -B build -DCMAKE_PREFIX_PATH=PREFIX && cmake --build build && ctest --test-dir build
#
# They listen at 127.0.0.1, on 17 ports from COMPAT_FIRST_PORT (an environment variable; 23900).
cmake_minimum_required(VERSION 3.25)
project(synod_compat LANGUAGES CXX)

set(parts base protocol_values protocol node checksum wire requests journal state posix host client
          tls monitor simulated_disk simulation serve recommended autofill catch_up delegation
          ensure_leadership heartbeats leases master_leases membership snapshots track_leadership
          verification window)
find_package(synod REQUIRED COMPONENTS ${parts} shared)
find_package(GTest REQUIRED)
list(TRANSFORM parts PREPEND synod::)
enable_testing()

function(program name source)
  add_executable(${name} ${source})
  target_link_libraries(${name} PRIVATE ${ARGN})
  add_test(NAME ${name} COMMAND ${name})
endfunction()

program(node_calls node_calls.cpp synod::host synod::client)
program(server_and_client server_and_client.cpp synod::serve synod::client)
program(own_parts own_parts.cpp synod::host synod::wire)
program(simulated simulated.cpp synod::simulation synod::delegation)
program(decorated decorated.cpp ${parts})

add_library(headers OBJECT all_headers.cpp)
target_link_libraries(headers PRIVATE ${parts} GTest::gmock)
program(all_headers $<TARGET_OBJECTS:headers> ${parts} GTest::gmock_main)
program(all_headers_shared $<TARGET_OBJECTS:headers> synod::shared GTest::gmock_main)
