if(TARGET synod::delegation)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp)
  synod_add_test(groups_machine_test LABEL unit SOURCES ${sources}
    DEPENDS synod_simulated_groups synod::delegation)
endif()
