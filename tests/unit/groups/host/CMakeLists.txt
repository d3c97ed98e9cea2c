if(TARGET synod::delegation)
  file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
  synod_add_test(groups_host_test LABEL unit SOURCES ${sources}
    DEPENDS synod::groups synod::simulated_disk synod::checksum synod::recommended synod::delegation)
endif()
