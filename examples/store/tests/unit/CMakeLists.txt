if(NOT TARGET synod::verification)
  return()
endif()

file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
add_executable(store_unit_test ${sources} ../../node/agreed_clock.cpp ../../node/memory_limit.cpp)
target_include_directories(store_unit_test PRIVATE ${harness})
target_link_libraries(store_unit_test PRIVATE store_server synod::simulation synod::verification Asio::asio
                                              GTest::gmock GTest::gtest_main)
store_compile_options(store_unit_test)
gtest_discover_tests(store_unit_test NO_PRETTY_VALUES DISCOVERY_TIMEOUT 60 TEST_PREFIX store.
                     PROPERTIES LABELS unit TIMEOUT 300)
