if(NOT TARGET synod::simulated_disk OR NOT TARGET synod::posix)
  return()
endif()

synod_add_test(journal_test LABEL unit
  SOURCES adoption_test.cpp backup_writer_test.cpp birth_time_test.cpp copies_test.cpp crash_test.cpp damage_test.cpp doubt_test.cpp
          format_test.cpp freshness_test.cpp journal_test.cpp parts_test.cpp posix_file_system_test.cpp scrub_test.cpp
          reuse_test.cpp sector_buffer_test.cpp simulated_disk_test.cpp stale_bytes_test.cpp storage_contract_test.cpp unreadable_test.cpp
          write_paths_test.cpp
  DEPENDS synod::journal synod::simulated_disk synod::posix synod::wire synod::checksum)

add_test(NAME synod_journal_command
         COMMAND ${CMAKE_CURRENT_SOURCE_DIR}/command_test.sh $<TARGET_FILE:synod-journal>
                 $<TARGET_FILE:make_journal>)
set_tests_properties(synod_journal_command PROPERTIES LABELS unit TIMEOUT 60)
synod_add_executable(make_journal SOURCES make_journal.cpp DEPENDS synod::journal synod::posix)
# The test runs the command, so a build of this folder alone needs it, too.
add_dependencies(make_journal synod-journal)
