if(TARGET synod-store)
  synod_add_test(store_unit_test
    LABEL unit PREFIX store.
    SOURCES agreed_clock_test.cpp conversation_test.cpp group_commit_test.cpp memory_limit_test.cpp state_test.cpp
            ${PROJECT_SOURCE_DIR}/examples/store/node/agreed_clock.cpp
            ${PROJECT_SOURCE_DIR}/examples/store/node/memory_limit.cpp
    DEPENDS store_server synod::simulation Asio::asio)
endif()
