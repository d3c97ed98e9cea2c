file(GLOB_RECURSE sources CONFIGURE_DEPENDS *.cpp)
list(FILTER sources EXCLUDE REGEX "/cost_test.cpp$")
synod_add_test(synod_unit_protocol LABEL unit
  SOURCES ${sources}
  DEPENDS synod::protocol)

# By itself, because it counts every allocation of the program.
synod_add_test(synod_unit_protocol_cost LABEL unit
  SOURCES replica/cost_test.cpp support.cpp ../wire/allocation_count.cpp
  DEPENDS synod::protocol)
set_source_files_properties(../wire/allocation_count.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
