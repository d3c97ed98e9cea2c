# By itself, because it counts every allocation of the program.
if(TARGET synod::delegation)
  synod_add_test(groups_spread_test LABEL unit
    SOURCES spread_test.cpp ../../wire/allocation_count.cpp
    DEPENDS synod_simulated_groups synod::delegation)
  set_source_files_properties(../../wire/allocation_count.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
endif()
