# The example programs, run as a user runs them. Each folder tests one example, with
# synod_add_integration_tests() of tests/support/Processes.cmake.
foreach(example console chat broadcast shards http jobs servers power)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${example}/CMakeLists.txt AND SYNOD_EXAMPLES)
    add_subdirectory(${example})
  endif()
endforeach()
# A program with the mistakes that users make.
add_subdirectory(mistakes)
