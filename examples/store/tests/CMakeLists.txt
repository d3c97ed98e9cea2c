find_package(GTest REQUIRED)
include(GoogleTest)

# The tests share the harness of Synod's own: a fake node for decorations, and processes with free ports.
cmake_path(SET harness NORMALIZE ${CMAKE_CURRENT_SOURCE_DIR}/../../../tests)
if(NOT EXISTS ${harness}/support/Processes.cmake)
  message(FATAL_ERROR "The tests need ${harness} of Synod's repository: set STORE_TESTS=OFF")
endif()
include(${harness}/support/Processes.cmake)

add_subdirectory(unit)
add_subdirectory(programs)
