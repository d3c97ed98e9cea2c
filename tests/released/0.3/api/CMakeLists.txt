# A program written against Synod 0.3.0 (commit 9df0711b). Later releases must compile and pass it
# unchanged. program.cpp says how to run it.
cmake_minimum_required(VERSION 3.25)
project(synod_released LANGUAGES CXX)

set(parts synod disk follow tls monitor sqlite rocksdb config groups groups_admin groups_client
          groups_monitor groups_config autofill catch_up delegation ensure_leadership heartbeats
          leases master_leases membership outcome_check snapshots track_leadership verification
          window)
find_package(synod 0.3 REQUIRED COMPONENTS ${parts})
find_package(GTest REQUIRED)
list(TRANSFORM parts PREPEND synod::)

add_executable(program program.cpp all_headers.cpp)
# As one source, because the headers take much of the time.
set_target_properties(program PROPERTIES UNITY_BUILD ON)
target_link_libraries(program PRIVATE ${parts} GTest::gmock)
