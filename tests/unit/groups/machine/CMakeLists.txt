if(TARGET synod::delegation)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp)
  synod_add_test(groups_machine_test LABEL unit SOURCES ${sources}
    DEPENDS synod::groups synod::simulation synod::checksum synod::recommended synod::delegation)
endif()
