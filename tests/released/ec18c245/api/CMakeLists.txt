# A program written against commit ec18c245 of Synod. Later releases must compile and pass it unchanged.
# program.cpp says how to run it.
cmake_minimum_required(VERSION 3.25)
project(synod_released LANGUAGES CXX)

set(parts host client disk follow tls monitor sqlite rocksdb simulation recommended serve settings
          decoration_settings config groups groups_admin groups_client groups_monitor groups_serve groups_config
          autofill catch_up delegation ensure_leadership heartbeats leases master_leases membership snapshots
          track_leadership verification window)
find_package(synod REQUIRED COMPONENTS ${parts})
find_package(GTest REQUIRED)
list(TRANSFORM parts PREPEND synod::)

add_executable(program program.cpp all_headers.cpp)
target_link_libraries(program PRIVATE ${parts} GTest::gmock)
