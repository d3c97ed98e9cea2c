synod_add_test(wire_test
  LABEL unit
  SOURCES allocation_count.cpp checksum_test.cpp frame_test.cpp hostile_test.cpp
          packed_run_test.cpp round_trip_test.cpp samples.cpp
  DEPENDS synod::wire synod::checksum)
# Compiled by itself: g++ takes its operators, where it inlines one of them, for a mismatch.
set_source_files_properties(allocation_count.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
