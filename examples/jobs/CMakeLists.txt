# This folder also builds by itself, against an installed Synod.
if(CMAKE_SOURCE_DIR STREQUAL CMAKE_CURRENT_SOURCE_DIR)
  cmake_minimum_required(VERSION 4.4)
  project(jobs LANGUAGES CXX)
  find_package(synod REQUIRED COMPONENTS config http)
  add_executable(synod-jobs server.cpp)
  target_link_libraries(synod-jobs PRIVATE synod::config synod::http)
elseif(TARGET synod::config AND TARGET synod::http)
  synod_add_executable(synod-jobs SOURCES server.cpp DEPENDS synod::config synod::http)
  # g++ takes Asio's memory for coroutines for a mismatch, and the source of a unity build for a header.
  target_compile_options(synod-jobs PRIVATE
                         "$<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete;-Wno-subobject-linkage>")
endif()
