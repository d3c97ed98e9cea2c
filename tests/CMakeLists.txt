find_package(GTest REQUIRED)
include(GoogleTest)

# Part of every test, if there is something to tell the sanitizer.
if(CMAKE_CXX_FLAGS MATCHES "fsanitize=thread")
  add_library(synod_thread_sanitizer OBJECT support/thread_sanitizer.cpp)
endif()

# Each folder's tests can be built by themselves: tests_unit_wire, tests_integration, …
# tests_quick has what tests/run needs without arguments.
add_custom_target(tests_quick DEPENDS $<TARGET_NAME_IF_EXISTS:checked_example_test>)
foreach(folder unit/base unit/protocol unit/node unit/wire unit/journal unit/state unit/host unit/client
               unit/tls unit/calculator unit/common unit/console unit/chat unit/broadcast unit/store
               traces models simulation decorations integration programs docs packaging tidy)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
    string(REPLACE "/" "_" name tests_${folder})
    get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
    add_custom_target(${name} DEPENDS ${targets})
    if(NOT folder MATCHES "chat|broadcast|store|programs|docs|tidy")
      add_dependencies(tests_quick ${name})
    endif()
  endif()
endforeach()

# Each tests/unit/<floor>/<name>_fuzz.cpp is a libFuzzer target of that name, and a test that tries a
# fixed number of inputs, the same ones each time.
if(SYNOD_FUZZ)
  # A target links synod::host unless it lists its libraries here. Single sources compile much faster
  # than their whole floor.
  set(core ${PROJECT_SOURCE_DIR}/core/src)
  set(components synod::state synod::leases synod::membership synod::window)
  set(admin_commands_fuzz_links ${components} synod::verification Asio::asio absl::strings absl::time)
  set(admin_commands_fuzz_sources ${core}/client/admin/admin_commands.cpp ${core}/client/admin/status_line.cpp)
  set(certificate_uri_fuzz_links synod::node OpenSSL::SSL absl::strings)
  set(certificate_uri_fuzz_sources ${core}/tls/certificate.cpp ${core}/tls/openssl.cpp
                                   ${core}/host/tcp/certificate_watch.cpp)
  set(client_messages_fuzz_links synod::node)
  set(client_messages_fuzz_sources ${core}/requests/client_messages.cpp)
  set(journal_files_fuzz_links synod::wire)
  set(journal_files_fuzz_sources ${core}/journal/format.cpp ${core}/journal/scan.cpp)
  set(multicast_datagram_fuzz_links synod::wire)
  set(multicast_datagram_fuzz_sources ${core}/host/multicast/multicast_datagram.cpp
                                      ${core}/host/multicast/multicast_parts.cpp)
  set(snapshot_content_fuzz_links ${components})
  set(tcp_stream_fuzz_links synod::wire)
  set(tcp_stream_fuzz_sources ${core}/host/tcp/tcp_frames.cpp ${core}/host/tcp/tcp_hello.cpp)
  set(wire_fuzz_links synod::wire)
  if(NOT TARGET store_server)
    add_subdirectory(${PROJECT_SOURCE_DIR}/examples/store store)
  endif()
  foreach(name store_frames store_requests store_state)
    set(${name}_fuzz_links store_server)
  endforeach()
  set(wire_fuzz_options -runs=10000000 -max_len=512)
  set(store_frames_fuzz_options -runs=10000000 -max_len=64)
  set(store_requests_fuzz_options -runs=100000 -max_len=600 -rss_limit_mb=1024)  # Each run has 100 requests.

  file(GLOB_RECURSE sources CONFIGURE_DEPENDS unit/*_fuzz.cpp)
  foreach(source IN LISTS sources)
    get_filename_component(name ${source} NAME_WE)
    if(NOT DEFINED ${name}_links)
      set(${name}_links synod::host)
    endif()
    if(NOT DEFINED ${name}_options)
      set(${name}_options -runs=200000 -max_total_time=120)
    endif()
    add_executable(${name} ${source} ${${name}_sources})
    set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
    target_include_directories(${name} PRIVATE ${core} ${PROJECT_SOURCE_DIR}/tests)
    target_link_libraries(${name} PRIVATE ${${name}_links} synod::checksum)
    # The fuzzer clears and reads all counters for each input, so those of unused functions must go.
    target_link_options(${name} PRIVATE -fsanitize=fuzzer LINKER:--gc-sections,-z,start-stop-gc)
    synod_compile_options(${name})
    add_test(NAME fuzz.${name} COMMAND ${name} -seed=1 -entropic=0 ${${name}_options})
    set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz TIMEOUT 900
                         ENVIRONMENT ASAN_OPTIONS=malloc_context_size=2:quarantine_size_mb=4)
  endforeach()
  # These two take minutes. They throw often, which is slow while ASan watches for use after return.
  set_tests_properties(fuzz.store_frames_fuzz fuzz.store_requests_fuzz PROPERTIES COST 1000 ENVIRONMENT
                       ASAN_OPTIONS=malloc_context_size=2:quarantine_size_mb=4:detect_stack_use_after_return=0)
endif()
