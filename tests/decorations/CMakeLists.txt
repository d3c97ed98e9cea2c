# <name>_test.cpp and <name>_scenarios_test.cpp need only the decoration of that name;
# cluster_test.cpp and components_test.cpp need all.
file(GLOB sources CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} *_test.cpp)
list(REMOVE_ITEM sources ensure_leadership_test.cpp)  # Its folder builds it.
get_property(left_out GLOBAL PROPERTY SYNOD_DECORATIONS_LEFT_OUT)
foreach(decoration IN LISTS left_out)
  list(REMOVE_ITEM sources ${decoration}_test.cpp ${decoration}_scenarios_test.cpp
       cluster_test.cpp components_test.cpp)
endforeach()

synod_add_test(decorations_test LABEL decorations
  SOURCES ${sources}
  DEPENDS synod::simulation synod::state synod_simulate_tool)
synod_link_decorations(decorations_test)

get_property(built GLOBAL PROPERTY SYNOD_DECORATIONS)
list(REMOVE_ITEM built recommended)
list(JOIN built "," built)
list(JOIN left_out "," left_out)
target_compile_definitions(decorations_test PRIVATE
  SYNOD_BUILT="${built}" SYNOD_LEFT_OUT="${left_out}")

add_subdirectory(ensure_leadership)
add_subdirectory(verification)
