synod_add_test(entries_test LABEL unit SOURCES value_format_test.cpp DEPENDS synod::state)

find_package(Protobuf QUIET)
if(NOT Protobuf_FOUND OR NOT Protobuf_PROTOC_EXECUTABLE)
  message(STATUS "Protobuf is missing: entries_test leaves out its messages")
  return()
endif()

# The test includes the generated sources, so Protobuf's headers are compiled once. They are generated now,
# because tests/lint/run configures but does not build. configure_file() leaves an unchanged one alone.
file(MAKE_DIRECTORY ${CMAKE_CURRENT_BINARY_DIR}/fresh)
foreach(schema bank lite strict)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${schema}.proto)
  execute_process(COMMAND ${Protobuf_PROTOC_EXECUTABLE} --cpp_out=${CMAKE_CURRENT_BINARY_DIR}/fresh ${schema}.proto
                  WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} COMMAND_ERROR_IS_FATAL ANY)
  foreach(file ${schema}.pb.h ${schema}.pb.cc)
    configure_file(${CMAKE_CURRENT_BINARY_DIR}/fresh/${file} ${file} COPYONLY)
  endforeach()
endforeach()
target_include_directories(entries_test SYSTEM PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
target_compile_definitions(entries_test PRIVATE SYNOD_TEST_PROTOBUF)
target_link_libraries(entries_test PRIVATE protobuf::libprotobuf)
