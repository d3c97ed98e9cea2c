# Only this source differs between subsets of the decorations.
add_library(calculator_decorations STATIC optional_decorations.cpp)
target_link_libraries(calculator_decorations PRIVATE synod::node)
synod_link_decorations(calculator_decorations)
synod_compile_options(calculator_decorations)

# What does not need a node, for the tests too.
add_library(calculator_parts STATIC answers.cpp calculator.cpp client_command.cpp
                                    command_line.cpp connection.cpp line_server.cpp lines.cpp
                                    optional_parts.cpp remembered.cpp)
target_include_directories(calculator_parts PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(calculator_parts PUBLIC synod::state synod::config
                                              calculator_decorations examples_common
                                              $<TARGET_NAME_IF_EXISTS:synod::http>
                                              $<TARGET_NAME_IF_EXISTS:synod::tls>
                                              $<TARGET_NAME_IF_EXISTS:synod::monitor>)
synod_compile_options(calculator_parts)

synod_add_executable(synod-calculator
  SOURCES main.cpp node_command.cpp service.cpp
  DEPENDS calculator_parts)

# g++ takes Asio's own memory for coroutines, which it inlines on one side only, for a mismatch.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  foreach(target calculator_parts synod-calculator)
    target_compile_options(${target} PRIVATE -Wno-mismatched-new-delete)
  endforeach()
endif()
