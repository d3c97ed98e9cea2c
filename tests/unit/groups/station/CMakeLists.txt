file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
synod_add_test(groups_station_test LABEL unit SOURCES ${sources} ../../node/small_world.cpp
  DEPENDS synod::groups synod::simulated_disk synod::checksum)
