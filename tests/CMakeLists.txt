find_package(GTest REQUIRED)
include(GoogleTest)
include(support/Processes.cmake)

# Part of every test, if there is something to tell the sanitizer.
if(CMAKE_CXX_FLAGS MATCHES "fsanitize=thread")
  add_library(synod_thread_sanitizer OBJECT support/thread_sanitizer.cpp)
endif()

# Part of every test too. A path among the flags of a test would keep ccache from sharing its objects.
add_library(synod_test_paths STATIC support/paths.cpp)
target_compile_features(synod_test_paths PRIVATE cxx_std_23)
target_compile_definitions(synod_test_paths PRIVATE
  SYNOD_SOURCE_FOLDER="${PROJECT_SOURCE_DIR}" SYNOD_JOURNAL_COMMAND="$<TARGET_FILE:synod-journal>")

# There are many test programs, and mold links them several times as fast. All that users get is linked as usual.
find_program(MOLD_PROGRAM ld.mold)
if(MOLD_PROGRAM AND SYNOD_PRECOMPILE)
  add_link_options(-fuse-ld=mold)
endif()

# Each folder's tests can be built by themselves: tests_unit_wire, tests_integration, …
# tests_quick has what tests/run needs without arguments.
add_custom_target(tests_quick DEPENDS $<TARGET_NAME_IF_EXISTS:checked_example_test>)
foreach(folder unit/base unit/protocol unit/node unit/wire unit/journal unit/state unit/host unit/client
               unit/disk unit/groups unit/follow unit/sqlite unit/rocksdb unit/entries unit/ledger unit/printing
               unit/tls unit/http unit/migrate unit/tools unit/calculator unit/common unit/console unit/chat unit/broadcast
               traces paxos models simulation decorations mutants integration programs docs packaging ci tidy judge)
  if(EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${folder}/CMakeLists.txt)
    add_subdirectory(${folder})
    string(REPLACE "/" "_" name tests_${folder})
    get_property(targets DIRECTORY ${folder} PROPERTY BUILDSYSTEM_TARGETS)
    add_custom_target(${name} DEPENDS ${targets})
    if(NOT folder MATCHES "rocksdb|entries|http|ledger|chat|broadcast|programs|docs|tidy")
      add_dependencies(tests_quick ${name})
    endif()
  endif()
endforeach()

add_subdirectory(guest)
if(TARGET synod-store)
  add_subdirectory(../examples/store/tests store)
endif()
if(SYNOD_FUZZ)
  add_subdirectory(fuzz)
endif()
