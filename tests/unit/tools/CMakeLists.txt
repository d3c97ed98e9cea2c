synod_add_test(flags_test LABEL unit
  SOURCES flags_test.cpp
  DEPENDS synod_tools_shared)
# A program's own copy of CLI11 could replace any function of that name.
add_test(NAME Flags.ShareNoSymbolWithTheCli11OfAProgram COMMAND ${CMAKE_NM} --demangle $<TARGET_FILE:synod_flags>)
set_tests_properties(Flags.ShareNoSymbolWithTheCli11OfAProgram PROPERTIES
  LABELS unit PASS_REGULAR_EXPRESSION "synod_cli::App" FAIL_REGULAR_EXPRESSION "CLI::")

if(TARGET synod_journal_tool)
  synod_add_test(recover_test LABEL unit
    SOURCES recover_test.cpp
    DEPENDS synod_journal_tool synod::journal synod::posix)
  # A sanitizer needs more memory than the test allows.
  if(NOT CMAKE_CXX_FLAGS MATCHES "fsanitize")
    synod_add_test(tool_memory_test LABEL unit
      SOURCES tool_memory_test.cpp
      DEPENDS synod_journal_tool synod::journal synod::posix)
  endif()
  if(TARGET synod::groups)
    target_sources(recover_test PRIVATE group_salvage_test.cpp)
    target_link_libraries(recover_test PRIVATE synod::groups)
  endif()
endif()

if(NOT TARGET synod-command)
  return()
endif()
find_package(Python3 REQUIRED COMPONENTS Interpreter)
add_custom_target(tools_programs ALL DEPENDS synod-command synod-journal synod-replay synod-simulate)
set(cases Spellings Journals Simulations Crash)
# This case uses up the file descriptors, and a sanitizer needs some itself.
if(NOT CMAKE_CXX_FLAGS MATCHES "fsanitize")
  list(APPEND cases FailedCheck)
endif()
foreach(case IN LISTS cases)
  add_test(NAME tools.programs_test.${case}
           COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/programs_test.py ${case})
  set_tests_properties(tools.programs_test.${case} PROPERTIES
    LABELS unit TIMEOUT 300 ENVIRONMENT SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
endforeach()
