# Each <name>_fuzz.cpp under tests/unit or examples/store/tests is a libFuzzer target of that name. Its test replays the corpus, and
# then tries a fixed number of new inputs.
find_package(Python3 REQUIRED COMPONENTS Interpreter)
unset(SYNOD_PRECOMPILED)  # The targets do not use GoogleTest, whose namespace `testing` would hide ours.
set_property(DIRECTORY PROPERTY LINK_OPTIONS ${SYNOD_PROGRAM_FLAGS})  # Not all versions of mold know start-stop-gc.
if(NOT TARGET store_server)
  add_subdirectory(${PROJECT_SOURCE_DIR}/examples/store store_libraries)
endif()
if(NOT TARGET store_server)
  message(FATAL_ERROR "The fuzz targets need the store's libraries: see the message above")
endif()

# Only the parsers report their coverage to the fuzzer: a target's own sources, and these libraries.
# Tracing comparisons would slow them down; the targets supply headers and words instead.
set(coverage -fsanitize-coverage=inline-8bit-counters,pc-table -ffunction-sections -fdata-sections)
foreach(library synod_base synod_protocol_values synod_wire synod_state synod_leases synod_membership
                synod_window synod_verification store_state store_server)
  if(TARGET ${library})
    target_compile_options(${library} PRIVATE ${coverage})
    target_link_options(${library} INTERFACE "$<BUILD_INTERFACE:-fsanitize-coverage=inline-8bit-counters>")
  endif()
endforeach()

# A target links synod::host unless it lists its libraries here.
set(core ${PROJECT_SOURCE_DIR}/core/src)
set(optional ${PROJECT_SOURCE_DIR}/core/optional)
set(components synod::state synod::leases synod::membership synod::window)
set(admin_commands_fuzz_links ${components} synod::verification Asio::asio absl::strings absl::time)
set(admin_commands_fuzz_sources ${optional}/client/admin/admin_commands.cpp
                                ${optional}/client/admin/status_line.cpp
                                ${core}/host/watch/stall_text.cpp ${core}/host/asio_runtime.cpp
                                ${core}/host/shared/node_core.cpp ${core}/host/bound_handler.cpp)
set(certificate_uri_fuzz_links synod::node OpenSSL::SSL absl::strings)
set(certificate_uri_fuzz_sources ${optional}/tls/certificate.cpp ${optional}/tls/openssl.cpp
                                 ${optional}/tls/verify_errors.cpp ${core}/host/tcp/certificate_watch.cpp)
set(client_messages_fuzz_links synod::node)
set(client_messages_fuzz_sources ${optional}/requests/client_messages.cpp)
set(http_request_fuzz_links synod::node synod::state Boost::headers absl::statusor
                            absl::str_format absl::strings absl::time simdjson::simdjson)
file(GLOB http_request_fuzz_sources ${optional}/http/json_*.cpp)
list(APPEND http_request_fuzz_sources ${optional}/http/problem.cpp ${optional}/http/request_reader.cpp
                                      ${optional}/http/route.cpp)
set(journal_files_fuzz_links synod::wire)
set(journal_files_fuzz_sources ${core}/journal/format.cpp ${core}/journal/scan.cpp ${core}/journal/migration_advice.cpp
                               ${core}/journal/reading/chain.cpp ${core}/journal/reading/record_reader.cpp
                               ${core}/journal/reading/segment_window.cpp ${core}/journal/reading/summary.cpp
                               ${core}/journal/reuse/sectors.cpp)
set(multicast_datagram_fuzz_links synod::wire)
set(multicast_datagram_fuzz_sources ${core}/host/multicast/multicast_datagram.cpp
                                    ${core}/host/multicast/multicast_parts.cpp)
set(old_journal_fuzz_links synod::wire)
set(old_journal_fuzz_sources ${core}/old_data/old_chain.cpp ${core}/old_data/old_format.cpp
                             ${core}/old_data/old_journal.cpp ${core}/journal/format.cpp
                             ${core}/journal/reading/segment_window.cpp ${core}/journal/reuse/sectors.cpp)
set(shared_items_fuzz_links synod::wire)
set(shared_items_fuzz_sources ${optional}/groups/journal/group_table.cpp ${optional}/groups/journal/item.cpp
                              ${optional}/groups/journal/group_facts.cpp ${optional}/groups/journal/listing.cpp
                              ${optional}/groups/journal/replay.cpp ${core}/journal/reading/summary.cpp)
set(snapshot_content_fuzz_links ${components})
set(snapshot_content_fuzz_sources ${core}/protocol/snapshots/snapshot_codec.cpp)
set(tcp_stream_fuzz_links synod::wire)
set(tcp_stream_fuzz_sources ${core}/host/tcp/tcp_frames.cpp ${core}/host/tcp/tcp_hello.cpp
                            ${core}/host/tcp/tcp_parts.cpp ${core}/host/tcp/joined_frame.cpp)
set(wire_fuzz_links synod::wire)
foreach(name store_frames store_requests store_scripts store_state)
  set(${name}_fuzz_links store_server)
endforeach()

file(GLOB_RECURSE sources CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/tests/unit/*_fuzz.cpp
                                            ${PROJECT_SOURCE_DIR}/examples/store/tests/*_fuzz.cpp)
foreach(source IN LISTS sources)
  get_filename_component(name ${source} NAME_WE)
  if(NOT DEFINED ${name}_links)
    set(${name}_links synod::host)
  endif()
  add_executable(${name} ${source} ${${name}_sources})
  set_target_properties(${name} PROPERTIES UNITY_BUILD OFF)
  target_include_directories(${name} PRIVATE ${core} ${optional} ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(${name} PRIVATE ${${name}_links} synod::checksum)
  target_compile_options(${name} PRIVATE ${coverage})
  # The fuzzer clears and reads all counters for each input, so those of unused functions must go.
  target_link_options(${name} PRIVATE -fsanitize=fuzzer LINKER:--gc-sections,-z,start-stop-gc)
  synod_compile_options(${name})
  add_test(NAME fuzz.${name} COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/run $<TARGET_FILE:${name}>)
  set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz TIMEOUT 900)
endforeach()
# These gain more time from optimisation than it costs.
target_compile_options(old_journal_fuzz PRIVATE -O1)
target_compile_options(journal_files_fuzz PRIVATE -O1)
target_compile_options(multicast_datagram_fuzz PRIVATE -O1)
# The protocol is one object, which has this parser too. The linker takes the first, with coverage.
target_link_options(snapshot_content_fuzz PRIVATE LINKER:--allow-multiple-definition)
