find_package(GTest REQUIRED)
include(GoogleTest)

# Part of every test, if there is something to tell the sanitizer.
if(CMAKE_CXX_FLAGS MATCHES "fsanitize=thread")
  add_library(synod_thread_sanitizer OBJECT support/thread_sanitizer.cpp)
endif()

# Each folder's tests can be built by themselves: tests_unit_wire, tests_integration, …
# tests_quick has what tests/run needs without arguments.
add_custom_target(tests_quick DEPENDS $<TARGET_NAME_IF_EXISTS:checked_example_test>)
foreach(folder unit/base unit/protocol unit/node unit/wire unit/journal unit/state unit/host unit/client
               unit/tls unit/calculator unit/common unit/console unit/chat unit/broadcast
               traces models simulation decorations integration programs docs packaging tidy)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
    string(REPLACE "/" "_" name tests_${folder})
    get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
    add_custom_target(${name} DEPENDS ${targets})
    if(NOT folder MATCHES "chat|broadcast|programs|docs|tidy")
      add_dependencies(tests_quick ${name})
    endif()
  endif()
endforeach()

# Each tests/unit/<floor>/<name>_fuzz.cpp is a libFuzzer target of that name, and a test that tries a
# fixed number of inputs, the same ones each time.
if(SYNOD_FUZZ)
  file(GLOB sources CONFIGURE_DEPENDS unit/*/*_fuzz.cpp)
  foreach(source IN LISTS sources)
    get_filename_component(name ${source} NAME_WE)
    if(NOT TARGET ${name})  # The folder's own file may have made it.
      add_executable(${name} ${source})
      target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/core/src ${PROJECT_SOURCE_DIR}/tests)
      target_link_libraries(${name} PRIVATE synod::host)
      target_link_options(${name} PRIVATE -fsanitize=fuzzer)
      synod_compile_options(${name})
    endif()
    add_test(NAME fuzz.${name} COMMAND ${name} -runs=200000 -seed=1 -max_total_time=120)
    set_tests_properties(fuzz.${name} PROPERTIES LABELS fuzz TIMEOUT 300)
  endforeach()
endif()
