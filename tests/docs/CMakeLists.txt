# The code in the documents compiles, their whole programs run, and their links lead somewhere.
unset(SYNOD_PRECOMPILED)  # The programs must include what they use.
find_package(Python3 REQUIRED COMPONENTS Interpreter)

add_test(NAME docs.links COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/links.py ${PROJECT_SOURCE_DIR})
add_test(NAME docs.contents COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/contents.py ${PROJECT_SOURCE_DIR})
add_test(NAME docs.self_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/docs_test.py)
add_test(NAME docs.reference COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/reference_test.py)
add_test(NAME docs.status_keys COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/status_keys_test.py)
set_tests_properties(docs.links docs.contents docs.self_test docs.reference docs.status_keys PROPERTIES LABELS docs)

file(GLOB_RECURSE documents CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR}
     ${PROJECT_SOURCE_DIR}/docs/*.md ${PROJECT_SOURCE_DIR}/decorations/*.md ${PROJECT_SOURCE_DIR}/examples/*.md)
list(APPEND documents README.md CONTRIBUTING.md)
list(FILTER documents EXCLUDE REGEX "^docs/design/")
get_property(left_out GLOBAL PROPERTY SYNOD_DECORATIONS_LEFT_OUT)
if(left_out)
  list(REMOVE_ITEM documents docs/how-to/decorations.md)
endif()
if(NOT TARGET synod::groups_config)
  list(FILTER documents EXCLUDE REGEX "^docs/how-to/groups")
endif()
set(existing "")
foreach(document IN LISTS documents)
  if(EXISTS ${PROJECT_SOURCE_DIR}/${document})
    list(APPEND existing ${document})
    set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/${document})
  endif()
endforeach()
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS extract.py)

# What every block may use without saying so.
file(GLOB headers CONFIGURE_DEPENDS RELATIVE ${PROJECT_SOURCE_DIR}/core/include
     ${PROJECT_SOURCE_DIR}/core/include/synod/*.hpp)
list(REMOVE_ITEM headers synod/json_protobuf.hpp)  # It includes Protobuf.
list(REMOVE_ITEM headers synod/reflection.hpp)  # It needs C++26.
get_property(decorations GLOBAL PROPERTY SYNOD_DECORATIONS)
foreach(decoration IN LISTS decorations)
  list(APPEND headers synod/decorations/${decoration}.hpp)
endforeach()
list(APPEND headers asio.hpp cereal/types/string.hpp cereal/types/map.hpp cereal/types/vector.hpp
            my_state.hpp)
string(REPLACE ";" "," headers "${headers}")

execute_process(COMMAND ${Python3_EXECUTABLE} -B ${CMAKE_CURRENT_SOURCE_DIR}/extract.py
                        ${CMAKE_CURRENT_BINARY_DIR}/blocks ${headers} ${existing}
                WORKING_DIRECTORY ${PROJECT_SOURCE_DIR} OUTPUT_VARIABLE units COMMAND_ERROR_IS_FATAL ANY)
string(REGEX MATCHALL "[^\n]+" units "${units}")
get_property(libraries GLOBAL PROPERTY SYNOD_LIBRARIES)

add_custom_target(docs_programs)
add_custom_target(docs_snippets)
foreach(unit IN LISTS units)
  file(STRINGS ${unit} has_main REGEX "^int main")
  if(has_main)
    list(REMOVE_ITEM units ${unit})
    get_filename_component(name ${unit} NAME_WE)
    synod_add_executable(${name} SOURCES ${unit} DEPENDS ${libraries})
    target_compile_options(${name} PRIVATE -UNDEBUG)
    add_dependencies(docs_programs ${name})
    add_test(NAME docs.program.${name}
             COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/run_program.py $<TARGET_FILE:${name}>)
    set_tests_properties(docs.program.${name} PROPERTIES LABELS docs TIMEOUT 300)
  endif()
endforeach()

if(units AND NOT CMAKE_CXX_FLAGS MATCHES "-fsanitize")
  add_library(synod_docs OBJECT EXCLUDE_FROM_ALL ${units})
  add_dependencies(docs_snippets synod_docs)
  target_link_libraries(synod_docs PRIVATE ${libraries} GTest::gtest Asio::asio)
  target_include_directories(synod_docs PRIVATE ${CMAKE_CURRENT_SOURCE_DIR})
  synod_compile_options(synod_docs)
  synod_only_compile(synod_docs)
  # The wrapped blocks of all documents have the same includes, so they are compiled as one.
  list(FILTER units EXCLUDE REGEX "_[0-9]+\\.cpp$")
  set_source_files_properties(${units} PROPERTIES UNITY_GROUP wrapped)
  set_target_properties(synod_docs PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
  target_compile_options(synod_docs PRIVATE -Wno-unused-variable -Wno-unused-but-set-variable)
  # Behind a #line, g++ takes a block for a header, where a coroutine should hold no lambda.
  target_compile_options(synod_docs PRIVATE $<$<CXX_COMPILER_ID:GNU>:-Wno-subobject-linkage>)
endif()
