file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
synod_add_test(groups_journal_test LABEL unit SOURCES ${sources}
  DEPENDS synod::groups synod::simulated_disk synod::checksum)
