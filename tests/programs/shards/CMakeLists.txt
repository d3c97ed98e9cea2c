if(NOT TARGET synod-shards-server OR NOT TARGET synod-command)
  return()
endif()

add_custom_target(shards_programs ALL DEPENDS synod-shards $<TARGET_NAME_IF_EXISTS:forgetful_disk>)
set(programs SYNOD_SHARDS=$<TARGET_FILE_DIR:synod-shards-server> SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
synod_add_integration_tests(shards_test CASES Server ENVIRONMENT ${programs})
synod_add_integration_tests(shards_rollback_test CASES LongOnceAlone SLOW LongOnceAlone ENVIRONMENT ${programs})
synod_add_integration_tests(shards_links_test CASES LongWedgedProxy LongStarvedMachine SLOW LongWedgedProxy LongStarvedMachine
  ENVIRONMENT ${programs})
if(TARGET synod::tls)
  synod_add_integration_tests(shards_test CASES LongMoveToTls ENVIRONMENT ${programs})
endif()
if(TARGET synod::monitor)
  synod_add_integration_tests(shards_test CASES LongScript SLOW LongScript ENVIRONMENT ${programs})
endif()
if(TARGET forgetful_disk)
  set(cases LongStrikes)
  if(TARGET synod::tls)
    list(APPEND cases LongSecureStrikes)
  endif()
  synod_add_integration_tests(shards_crash_test
    CASES ${cases} HEAVY LongStrikes
    ENVIRONMENT ${programs} SYNOD_FORGETFUL_DISK=$<TARGET_FILE:forgetful_disk>)
  synod_add_integration_tests(shards_repair_test
    CASES LongRecovery LongTwoCopies LongLostCopies LongOtherHistory LongRestore LongRacks
    SLOW LongRecovery LongTwoCopies LongLostCopies LongOtherHistory LongRestore LongRacks
    ENVIRONMENT ${programs} SYNOD_FORGETFUL_DISK=$<TARGET_FILE:forgetful_disk>)
endif()
