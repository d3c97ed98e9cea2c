add_custom_target(broadcast_programs ALL DEPENDS synod-abcast synod-journal)
set(environment SYNOD_ABCAST=$<TARGET_FILE:synod-abcast> SYNOD_JOURNAL=$<TARGET_FILE:synod-journal>)
synod_add_integration_tests(checker_test CASES Checker)
synod_add_integration_tests(kit_test CASES Kit LongKit SLOW LongKit ENVIRONMENT ${environment})
synod_add_integration_tests(broadcast_test
  CASES Usage Values Learners Tools LongLoss LongCrashes LongCatchUp LongStrangers
  SLOW LongLoss LongCrashes HEAVY LongCatchUp
  ENVIRONMENT ${environment})
