# For SYNOD_MUTANTS: writes changed copies of the sources into the build folder, and compiles these
# instead. Include it in the top folder, before the first target.
find_package(Python3 3.11 REQUIRED COMPONENTS Interpreter)

set(SYNOD_MUTATED ${PROJECT_BINARY_DIR}/mutated)

# Sets SYNOD_MUTATED_FILES. A change of anything that a copy is made from configures the build again.
function(synod_write_mutated_copies)
  set(script ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/mutate.py)
  execute_process(COMMAND ${Python3_EXECUTABLE} -B ${script} ${SYNOD_MUTATED} RESULT_VARIABLE status
                  OUTPUT_VARIABLE files OUTPUT_STRIP_TRAILING_WHITESPACE)
  if(NOT status EQUAL 0)
    message(FATAL_ERROR "The mutants above do not fit the sources: see docs/testing/mutants.md")
  endif()
  string(REPLACE "\n" ";" files "${files}")
  file(GLOB tables CONFIGURE_DEPENDS ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/substitutions/*.toml)
  set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS
               ${script} ${tables} ${files} tests/mutants/mutants.cpp)
  set(SYNOD_MUTATED_FILES ${files} PARENT_SCOPE)
endfunction()

# Every target must see the same headers. Neither Ninja nor ccache notices that a new copy hides a
# header, so the list of the copies is part of each command.
function(synod_use_mutated_headers)
  include_directories(BEFORE ${SYNOD_MUTATED}/core/src ${SYNOD_MUTATED}/core/optional)
  set(headers ${SYNOD_MUTATED_FILES})
  list(FILTER headers INCLUDE REGEX "\\.hpp$")
  string(MD5 digest "${headers}")
  add_compile_definitions(SYNOD_MUTATED_HEADERS=0x${digest})
endfunction()

function(synod_use_mutated_sources_in target)
  get_target_property(folder ${target} SOURCE_DIR)
  get_target_property(sources ${target} SOURCES)
  set(result "")
  foreach(source IN LISTS sources)
    cmake_path(ABSOLUTE_PATH source BASE_DIRECTORY ${folder} NORMALIZE OUTPUT_VARIABLE original)
    cmake_path(RELATIVE_PATH original BASE_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE file)
    if(file IN_LIST SYNOD_MUTATED_FILES)
      set(source ${SYNOD_MUTATED}/${file})
      foreach(property UNITY_GROUP SKIP_UNITY_BUILD_INCLUSION COMPILE_DEFINITIONS COMPILE_OPTIONS)
        get_source_file_property(value ${original} TARGET_DIRECTORY ${target} ${property})
        if(value)
          set_property(SOURCE ${source} TARGET_DIRECTORY ${target} PROPERTY ${property} ${value})
        endif()
      endforeach()
      if(file MATCHES "^decorations/")  # They include the headers beside them.
        cmake_path(GET original PARENT_PATH beside)
        target_include_directories(${target} PRIVATE ${beside})
      endif()
    endif()
    list(APPEND result ${source})
  endforeach()
  set_property(TARGET ${target} PROPERTY SOURCES ${result})
endfunction()

function(synod_use_mutated_sources)
  get_property(libraries GLOBAL PROPERTY SYNOD_LIBRARIES)
  foreach(library IN LISTS libraries)
    synod_use_mutated_sources_in(${library})
  endforeach()
endfunction()

synod_write_mutated_copies()
synod_use_mutated_headers()
cmake_language(DEFER CALL synod_use_mutated_sources)
