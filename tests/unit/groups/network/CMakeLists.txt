file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
synod_add_test(groups_network_test LABEL unit SOURCES ${sources}
  DEPENDS synod::groups synod::simulated_disk synod::checksum)
