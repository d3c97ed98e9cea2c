# Only this source differs between subsets of the decorations.
add_library(calculator_decorations STATIC optional_decorations.cpp)
synod_link_decorations(calculator_decorations)
synod_compile_options(calculator_decorations)

# What does not need a node, for the tests too.
add_library(calculator_parts STATIC addresses.cpp answers.cpp calculator.cpp client_command.cpp
                                    command_line.cpp connection.cpp line_server.cpp lines.cpp)
target_include_directories(calculator_parts PUBLIC ${CMAKE_CURRENT_SOURCE_DIR})
target_link_libraries(calculator_parts PUBLIC synod::state synod::client synod::recommended
                                              calculator_decorations)
synod_compile_options(calculator_parts)

synod_add_executable(synod-calculator
  SOURCES main.cpp node_command.cpp prompt.cpp service.cpp
  DEPENDS calculator_parts)

find_library(EDITLINE_LIBRARY edit)
find_path(EDITLINE_INCLUDE_DIR editline/readline.h)
if(EDITLINE_LIBRARY AND EDITLINE_INCLUDE_DIR)
  target_link_libraries(synod-calculator PRIVATE ${EDITLINE_LIBRARY})
  target_include_directories(synod-calculator SYSTEM PRIVATE ${EDITLINE_INCLUDE_DIR})
  target_compile_definitions(synod-calculator PRIVATE CALCULATOR_HAS_EDITLINE)
else()
  message(STATUS "libedit is missing: the calculator's prompt has no history and no completion")
endif()

# g++ 12 takes Asio's own memory for coroutines, which it inlines on one side only, for a mismatch.
if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU")
  foreach(target calculator_parts synod-calculator)
    target_compile_options(${target} PRIVATE -Wno-mismatched-new-delete)
  endforeach()
endif()
