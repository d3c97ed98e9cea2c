file(GLOB_RECURSE sources CONFIGURE_DEPENDS *_test.cpp)
list(FILTER sources EXCLUDE REGEX "/(cost|added_step)_test.cpp$")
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

# The parts of the protocol once more, with one row added to the table of a turn, as a developer would add it.
set(protocol ${PROJECT_SOURCE_DIR}/core/src/protocol)
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS ${protocol}/replica/turn.cpp)
file(READ ${protocol}/replica/turn.cpp turn)
string(REPLACE "kSteps[] = {" [[kSteps[] = {
      {.kind = kChore,
       .run = [](Node&) { ++testing::added_step().runs; },
       .due = [](const Node&) { return testing::added_step().due; }},]] turn "${turn}")
file(CONFIGURE OUTPUT turn.cpp CONTENT "#include \"unit/protocol/replica/added_step.hpp\"\n@turn@" @ONLY)
file(GLOB parts CONFIGURE_DEPENDS ${protocol}/*/*.cpp)
list(FILTER parts EXCLUDE REGEX "/(values|recording)/[^/]+$|/replica/turn.cpp$")
synod_add_test(synod_unit_protocol_added_step LABEL unit
  SOURCES replica/added_step_test.cpp support.cpp ${parts} ${CMAKE_CURRENT_BINARY_DIR}/turn.cpp
  DEPENDS synod::protocol absl::function_ref)
set_target_properties(synod_unit_protocol_added_step PROPERTIES UNITY_BUILD ON UNITY_BUILD_MODE GROUP)
set_source_files_properties(${CMAKE_CURRENT_BINARY_DIR}/turn.cpp ${parts} PROPERTIES UNITY_GROUP parts)
