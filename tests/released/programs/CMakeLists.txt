# The programs that open the stored data for which no example exists. main.cpp says how to run them.
cmake_minimum_required(VERSION 4.4)
project(synod_released LANGUAGES CXX)

set(parts rocksdb config groups_config groups_client)
find_package(synod REQUIRED COMPONENTS ${parts})
list(TRANSFORM parts PREPEND synod::)

add_executable(program main.cpp key_value.cpp steps.cpp tally.cpp words.cpp)
target_compile_features(program PRIVATE cxx_std_23)
# As one source, because the headers take much of the time.
set_target_properties(program PROPERTIES UNITY_BUILD ON CXX_SCAN_FOR_MODULES OFF)
target_link_libraries(program PRIVATE ${parts})
