get_property(left_out GLOBAL PROPERTY SYNOD_DECORATIONS_LEFT_OUT)
if(NOT TARGET synod-command OR NOT TARGET synod::monitor OR NOT TARGET synod::sqlite OR left_out)
  return()
endif()

synod_add_executable(mistaken SOURCES mistaken.cpp DEPENDS synod::serve synod::monitor synod::sqlite)
add_custom_target(mistakes_programs ALL DEPENDS mistaken synod-command)
set(long LongThrowOnDisk LongFailedAloneOnDisk LongCrashes LongHang LongHangOnDisk LongDivergence LongOwnFuture LongKills LongAge)
synod_add_integration_tests(mistakes_test
  CASES Throw FailedAlone ${long} SLOW ${long}
  ENVIRONMENT SYNOD_MISTAKEN=$<TARGET_FILE:mistaken> SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
set(long LongPassingLack LongPassingLackOnDisk LongProof LongSnapshots LongDatabases)
synod_add_integration_tests(ways_out_test CASES ${long} SLOW ${long}
  ENVIRONMENT SYNOD_MISTAKEN=$<TARGET_FILE:mistaken> SYNOD_COMMAND=$<TARGET_FILE:synod-command>)

if(TARGET synod::groups_serve AND TARGET synod::tls)
  synod_add_executable(questioned SOURCES questioned.cpp DEPENDS synod::groups_serve synod::sqlite synod::tls)
  add_dependencies(mistakes_programs questioned)
  set(long LongMemory LongDiskWithTls LongGroups LongBlameWithTls)
  synod_add_integration_tests(queries_test CASES Deaths Blame ${long} SLOW ${long}
    ENVIRONMENT SYNOD_QUESTIONED=$<TARGET_FILE:questioned> SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
endif()
