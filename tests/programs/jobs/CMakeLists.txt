if(NOT TARGET synod-jobs)
  return()
endif()

add_custom_target(jobs_programs ALL DEPENDS synod-jobs)
set(cases Workers Claims Script)
# Without delegation, an append at a follower moves the lead, which these tests must control.
if(TARGET synod::delegation)
  list(APPEND cases Outbox)
endif()
synod_add_integration_tests(jobs_test CASES ${cases} ENVIRONMENT SYNOD_SCHEDULER=$<TARGET_FILE:synod-jobs>)
synod_add_test(jobs_scheduler_test LABEL integration PREFIX jobs. SOURCES scheduler_test.cpp DEPENDS synod::serve)
target_include_directories(jobs_scheduler_test PRIVATE ${PROJECT_SOURCE_DIR}/examples)
