# Redis's own tools and three client libraries, unchanged, against a cluster of the store.
find_path(HIREDIS_INCLUDE_DIR hiredis/hiredis.h)
find_library(HIREDIS_LIBRARY hiredis)
if(NOT HIREDIS_INCLUDE_DIR OR NOT HIREDIS_LIBRARY)
  message(STATUS "The tests of the store's clients are off, because hiredis was not found")
  return()
endif()

synod_add_executable(store_history_checker SOURCES history_checker.cpp DEPENDS synod::simulation)
synod_add_executable(store_hiredis_driver SOURCES hiredis_driver.cpp DEPENDS ${HIREDIS_LIBRARY})
target_include_directories(store_hiredis_driver SYSTEM PRIVATE ${HIREDIS_INCLUDE_DIR})

synod_add_integration_tests(store_clients_test
  CASES Checker Tours Benchmark Histories HEAVY Histories
  ENVIRONMENT SYNOD_STORE=$<TARGET_FILE:synod-store>
              SYNOD_HISTORY_CHECKER=$<TARGET_FILE:store_history_checker>
              SYNOD_HIREDIS_DRIVER=$<TARGET_FILE:store_hiredis_driver>)
