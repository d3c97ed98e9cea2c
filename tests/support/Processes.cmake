find_package(Python3 COMPONENTS Interpreter REQUIRED)

# Each case of a Python test file is a CTest test. It drives the real programs, and waits for what it can see,
# never for a time. tests/support/processes.py gives it ports of its own, so the cases run beside each other.
# Most of them mostly wait, so they start before the other tests. Of the CASES, the SLOW ones start earlier
# still, and first of all the HEAVY ones, which keep a processor busy. The file is in FOLDER, or in the current one.
function(synod_add_integration_tests file)
  cmake_parse_arguments(arg "" FOLDER "CASES;SLOW;HEAVY;ENVIRONMENT" ${ARGN})
  if(NOT arg_FOLDER)
    set(arg_FOLDER ${CMAKE_CURRENT_SOURCE_DIR})
  endif()
  foreach(case IN LISTS arg_CASES)
    set(name integration.${file}.${case})
    add_test(NAME ${name} COMMAND ${Python3_EXECUTABLE} -B ${arg_FOLDER}/${file}.py ${case})
    set_tests_properties(${name} PROPERTIES
      LABELS integration TIMEOUT 300 COST 1000 SKIP_RETURN_CODE 77 ENVIRONMENT "${arg_ENVIRONMENT}")
    if(case IN_LIST arg_HEAVY)
      set_tests_properties(${name} PROPERTIES COST 3000 PROCESSORS 2)
    elseif(case IN_LIST arg_SLOW)
      set_tests_properties(${name} PROPERTIES COST 2000)
    endif()
  endforeach()
endfunction()
