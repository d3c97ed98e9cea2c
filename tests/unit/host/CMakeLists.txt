synod_add_test(host_test LABEL unit
  SOURCES asio_runtime_test.cpp communicator_contract_test.cpp errand_test.cpp event_reporter_test.cpp
          in_process_communicator_test.cpp inbox_test.cpp job_pool_test.cpp backup_schedule_test.cpp log_test.cpp
          multicast/multicast_communicator_test.cpp multicast/multicast_parts_test.cpp wrappers_test.cpp
          tcp/listener_test.cpp tcp/tcp_communicator_test.cpp tcp/tcp_hostile_test.cpp tcp/tcp_parts_test.cpp
          tcp/large_frames_test.cpp run_queue_test.cpp failing_work_test.cpp node_options_test.cpp
          tcp/destinations_test.cpp tcp/tcp_transit_test.cpp tcp/frame_buffers_test.cpp quick_strand_test.cpp
          watch/death_notes_test.cpp watch/watchdog_test.cpp turn_shares_test.cpp tcp/tcp_silence_test.cpp
  DEPENDS synod::host)
# By itself, because a program has the contract test in one source file.
synod_add_test(own_communicator_test LABEL unit SOURCES own_communicator_test.cpp DEPENDS synod::host)
synod_add_test(packet_communicator_test LABEL unit SOURCES packet_communicator_test.cpp DEPENDS synod::host)
if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/posix/CMakeLists.txt)
  add_subdirectory(posix)
endif()
