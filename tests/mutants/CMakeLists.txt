# These tests need no build. kill_mutants.py runs the mutants themselves.
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

add_test(NAME mutants.substitutions_apply COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/mutate.py)
add_test(NAME mutants.self_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/mutants_test.py)
set_tests_properties(mutants.substitutions_apply mutants.self_test PROPERTIES LABELS tidy)

# Lets each test program in `folder`, and below it, take its mutant from the environment.
function(synod_choose_mutants_in folder)
  get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
  foreach(target IN LISTS targets)
    get_target_property(type ${target} TYPE)
    if(type STREQUAL "EXECUTABLE")
      target_link_libraries(${target} PRIVATE synod_mutant_from_environment)
    endif()
  endforeach()
  get_property(folders DIRECTORY ${folder} PROPERTY SUBDIRECTORIES)
  foreach(below IN LISTS folders)
    synod_choose_mutants_in(${below})
  endforeach()
endfunction()

if(SYNOD_MUTANTS)
  add_library(synod_mutant_from_environment OBJECT mutant_from_environment.cpp)
  target_include_directories(synod_mutant_from_environment PRIVATE ${PROJECT_SOURCE_DIR}/core/src)
  target_link_libraries(synod_mutant_from_environment PRIVATE synod::base)
  synod_compile_options(synod_mutant_from_environment)
  synod_choose_mutants_in(${PROJECT_SOURCE_DIR}/tests/decorations)
endif()
