# Redis's own tools and three client libraries, unchanged, against a cluster of the store.
find_path(HIREDIS_INCLUDE_DIR hiredis/hiredis.h)
find_library(HIREDIS_LIBRARY hiredis)
if(NOT HIREDIS_INCLUDE_DIR OR NOT HIREDIS_LIBRARY)
  message(STATUS "The tests of the store's clients are off, because hiredis was not found")
  return()
endif()

add_executable(store_history_checker history_checker.cpp)
target_link_libraries(store_history_checker PRIVATE synod::simulation)
store_compile_options(store_history_checker)
add_executable(store_hiredis_driver hiredis_driver.cpp)
target_link_libraries(store_hiredis_driver PRIVATE ${HIREDIS_LIBRARY})
store_compile_options(store_hiredis_driver)
target_include_directories(store_hiredis_driver SYSTEM PRIVATE ${HIREDIS_INCLUDE_DIR})

synod_add_integration_tests(store_clients_test
  CASES Checker Tours Benchmark Histories HEAVY Histories
  ENVIRONMENT SYNOD_STORE=$<TARGET_FILE:synod-store>
              SYNOD_HISTORY_CHECKER=$<TARGET_FILE:store_history_checker>
              SYNOD_HIREDIS_DRIVER=$<TARGET_FILE:store_hiredis_driver>)
