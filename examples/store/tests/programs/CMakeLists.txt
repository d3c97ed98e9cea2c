if(TARGET synod-command)
  set(command $<TARGET_FILE:synod-command>)
elseif(STORE_TESTS)
  find_program(command synod REQUIRED)
else()
  return()
endif()

add_custom_target(store_programs ALL DEPENDS synod-store $<TARGET_NAME_IF_EXISTS:synod-command>)
set(programs SYNOD_STORE=$<TARGET_FILE:synod-store> SYNOD_COMMAND=${command})
synod_add_integration_tests(store_test
  CASES Replication Memory Members Security Sockets RunScript SLOW Replication
  ENVIRONMENT ${programs})
synod_add_integration_tests(store_differential_test
  CASES Comparison Differential HEAVY Differential
  ENVIRONMENT ${programs})
synod_add_integration_tests(store_cluster_test
  CASES Presence Verification Leaving LongRequests Upgrade
  ENVIRONMENT ${programs})
synod_add_integration_tests(store_scripts_test CASES Scripts EndlessScripts ENVIRONMENT ${programs})
synod_add_integration_tests(store_tools_test CASES Administration Flags Users Sentinel ENVIRONMENT ${programs})
synod_add_integration_tests(store_import_test CASES Copies Refusals ENVIRONMENT ${programs})
add_subdirectory(applications)
add_subdirectory(clients)
