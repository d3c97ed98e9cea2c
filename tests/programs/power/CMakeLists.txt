if(NOT TARGET synod-ledger OR NOT TARGET synod::delegation)
  return()
endif()

add_library(missing_sync MODULE missing_sync.cpp)
synod_compile_options(missing_sync)
set_target_properties(missing_sync PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
target_link_libraries(missing_sync PRIVATE ${CMAKE_DL_LIBS})
if(SYNOD_IO_URING)
  target_link_libraries(missing_sync PRIVATE Uring::uring)
  target_compile_definitions(missing_sync PRIVATE SYNOD_USES_URING)
endif()
set(programs SYNOD_LEDGER=$<TARGET_FILE:synod-ledger> SYNOD_MISSING_SYNC=$<TARGET_FILE:missing_sync>
             SYNOD_FASTEST_PATH=$<IF:$<BOOL:${SYNOD_IO_URING}>,io_uring,direct>)

# Without it, the tests say why they are skipped.
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR})
find_package(Fuse3 QUIET)
if(Fuse3_FOUND)
  add_executable(volatile_disk volatile_disk.cpp)
  synod_compile_options(volatile_disk)
  set_target_properties(volatile_disk PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  target_link_libraries(volatile_disk PRIVATE Fuse3::fuse)
  list(APPEND programs SYNOD_VOLATILE_DISK=$<TARGET_FILE:volatile_disk>)
endif()

add_custom_target(power_programs ALL DEPENDS synod-ledger missing_sync $<TARGET_NAME_IF_EXISTS:volatile_disk>)
synod_add_integration_tests(power_test
  CASES LongDevice LongCuts LongDamage LongMissingSyncs SLOW LongCuts LongDamage LongMissingSyncs
  ENVIRONMENT ${programs})
