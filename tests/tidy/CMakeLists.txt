# The rules of the tree, and that each public header compiles on its own.
find_package(Python3 REQUIRED COMPONENTS Interpreter)

add_test(NAME tidy.tree COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy.py ${PROJECT_SOURCE_DIR})
add_test(NAME tidy.self_test COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/tidy_test.py)
set_tests_properties(tidy.tree tidy.self_test PROPERTIES LABELS tidy)

# One translation unit per header. To build it takes many minutes, so CI runs its commands through headers.py.
get_property(libraries GLOBAL PROPERTY SYNOD_LIBRARIES)
file(GLOB_RECURSE headers CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/core/include/synod/*.hpp)
get_property(decorations GLOBAL PROPERTY SYNOD_DECORATIONS)
foreach(decoration IN LISTS decorations)
  file(GLOB_RECURSE more CONFIGURE_DEPENDS ${PROJECT_SOURCE_DIR}/decorations/${decoration}/include/*.hpp)
  list(APPEND headers ${more})
endforeach()
# This one needs C++26. Its test includes it first.
list(FILTER headers EXCLUDE REGEX "/synod/reflection\\.hpp$")
set(units "")
foreach(header IN LISTS headers)
  string(REGEX REPLACE "^.*/include/" "" name ${header})
  string(MAKE_C_IDENTIFIER ${name} unit)
  set(unit ${CMAKE_CURRENT_BINARY_DIR}/headers/${unit}.cpp)
  file(CONFIGURE OUTPUT ${unit} CONTENT "#include <@name@>\n#include <@name@>\n" @ONLY)
  list(APPEND units ${unit})
endforeach()
add_library(synod_headers OBJECT EXCLUDE_FROM_ALL ${units})
target_link_libraries(synod_headers PRIVATE ${libraries} GTest::gtest GTest::gmock)
synod_compile_options(synod_headers)
synod_only_compile(synod_headers)
