synod_add_test(state_test
  LABEL unit
  SOURCES ../wire/allocation_count.cpp adapter_test.cpp archive_test.cpp borrowed_archive_test.cpp
          caller_test.cpp class_version_test.cpp command_test.cpp entry_buffer_test.cpp function_choice_test.cpp snapshot_trial_test.cpp
          state_clock_test.cpp component_test.cpp hostile_archive_test.cpp old_data_test.cpp
          large_map_test.cpp typed_voter_test.cpp voter_contract_test.cpp added_fields_test.cpp expected_test.cpp query_kinds_test.cpp
  DEPENDS synod::state synod::node)
set_source_files_properties(../wire/allocation_count.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)

# Only GCC has reflection. The library that this test links stays C++23.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  synod_add_test(reflection_test LABEL unit SOURCES reflection_test.cpp DEPENDS synod::state)
  set_target_properties(reflection_test PROPERTIES CXX_STANDARD 26 DISABLE_PRECOMPILE_HEADERS ON)
  target_compile_options(reflection_test PRIVATE -freflection)
endif()
