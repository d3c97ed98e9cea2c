# A project of its own: it finds an installed Synod, and uses nothing else of this repository.
cmake_minimum_required(VERSION 4.4)
project(board LANGUAGES CXX)

find_package(synod 0.2 REQUIRED COMPONENTS host simulation)
add_compile_options(-Wall -Wextra)

add_library(parts STATIC file_storage.cpp pipe_communicator.cpp)
target_link_libraries(parts PUBLIC synod::host synod::state synod::wire synod::checksum)

add_executable(board main.cpp node_process.cpp)
target_link_libraries(board PRIVATE parts)

find_package(GTest)
if(NOT GTest_FOUND)
  message(STATUS "GoogleTest is missing: board_test is not built")
  return()
endif()

add_executable(board_test contract_test.cpp simulation_test.cpp)
target_link_libraries(board_test PRIVATE parts synod::simulation GTest::gtest_main)

enable_testing()
add_test(NAME board_test COMMAND board_test)

find_package(cppzmq QUIET)
if(NOT cppzmq_FOUND)
  message(STATUS "cppzmq is missing: zeromq_test is not built")
  return()
endif()

add_executable(zeromq_test zeromq_test.cpp)
target_link_libraries(zeromq_test PRIVATE synod::host cppzmq GTest::gtest_main)
add_test(NAME zeromq_test COMMAND zeromq_test)
