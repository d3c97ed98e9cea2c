# A project that uses Synod: installed, or, with SYNOD_SOURCE, as a subdirectory.
cmake_minimum_required(VERSION 3.25)
project(consumer LANGUAGES CXX)

if(SYNOD_SOURCE)
  add_subdirectory(${SYNOD_SOURCE} synod)
else()
  find_package(synod 0.2 REQUIRED COMPONENTS client heartbeats recommended serve simulation)
endif()

add_executable(consumer consumer.cpp)
target_link_libraries(consumer PRIVATE synod::client synod::heartbeats synod::recommended synod::serve)
target_precompile_headers(consumer PRIVATE <synod/node.hpp>)  # As the README recommends.

add_executable(check check.cpp)
target_link_libraries(check PRIVATE synod::simulation)
