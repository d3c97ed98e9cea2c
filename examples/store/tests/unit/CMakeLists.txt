if(TARGET synod-store AND TARGET synod::verification)
  file(GLOB sources CONFIGURE_DEPENDS *_test.cpp)
  synod_add_test(store_unit_test
    LABEL unit PREFIX store.
    SOURCES ${sources}
            ${PROJECT_SOURCE_DIR}/examples/store/node/agreed_clock.cpp
            ${PROJECT_SOURCE_DIR}/examples/store/node/memory_limit.cpp
    DEPENDS store_server synod::simulation synod::verification Asio::asio)
endif()
