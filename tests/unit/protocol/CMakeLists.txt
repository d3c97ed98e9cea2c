file(GLOB_RECURSE sources CONFIGURE_DEPENDS *_test.cpp)
list(FILTER sources EXCLUDE REGEX "/cost_test.cpp$")
if(SYNOD_BY_FOLDER)
  list(TRANSFORM sources REPLACE ".*/([^/]+)/[^/]+$" "\\1" OUTPUT_VARIABLE folders)
  list(REMOVE_DUPLICATES folders)
  foreach(folder IN LISTS folders)
    add_subdirectory(${PROJECT_SOURCE_DIR}/tests/support/one_folder ${folder})
  endforeach()
else()
  synod_add_test(synod_unit_protocol LABEL unit
    SOURCES ${sources} support.cpp
    DEPENDS synod::protocol absl::function_ref)
endif()

# By itself, because it counts every allocation of the program.
synod_add_test(synod_unit_protocol_cost LABEL unit
  SOURCES replica/cost_test.cpp support.cpp ../wire/allocation_count.cpp
  DEPENDS synod::protocol absl::function_ref)
set_source_files_properties(../wire/allocation_count.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
