# What holds for all programs, and the cases of tests/integration that need the store or the chat, which that folder
# does not build.
if(NOT TARGET synod-store OR NOT TARGET synod-calculator)
  return()
endif()

set(integration ${PROJECT_SOURCE_DIR}/tests/integration)
set(programs SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator> SYNOD_STORE=$<TARGET_FILE:synod-store>)
add_custom_target(servers_programs ALL DEPENDS synod-calculator synod-store)
synod_add_integration_tests(machines_test FOLDER ${integration}
  CASES LongLargeEntries SLOW LongLargeEntries
  ENVIRONMENT ${programs})

get_property(left_out GLOBAL PROPERTY SYNOD_DECORATIONS_LEFT_OUT)
if(TARGET synod-command AND NOT left_out)
  add_dependencies(servers_programs synod-command synod-chat-server)
  list(APPEND programs SYNOD_COMMAND=$<TARGET_FILE:synod-command> SYNOD_CHAT_SERVER=$<TARGET_FILE:synod-chat-server>)
  synod_add_integration_tests(config_test FOLDER ${integration} CASES LongStore LongChat ENVIRONMENT ${programs})
  synod_add_integration_tests(service_test FOLDER ${integration} CASES LongStore ENVIRONMENT ${programs})
endif()

if(left_out OR NOT SYNOD_MONITOR OR NOT TARGET synod-command OR NOT TARGET synod-ledger OR NOT TARGET synod-shards)
  return()
endif()
add_dependencies(servers_programs synod-abcast synod-chat-client synod-chat-harness synod-console synod-ledger
                                  synod-shards synod-journal synod-replay synod-simulate)
set(programs SYNOD_EXAMPLES=${PROJECT_BINARY_DIR}/examples SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
synod_add_integration_tests(typed_values_test
  CASES Calculator Chat Ledger Shards Store Clients Tools Scripts Foresight ENVIRONMENT ${programs})
synod_add_integration_tests(deployment_test CASES Unit Pods ENVIRONMENT ${programs})
if(TARGET synod-sql AND TARGET synod-jobs)
  add_dependencies(servers_programs synod-jobs synod-shards-server synod-sql)
  synod_add_integration_tests(sockets_test CASES Defaults Opened ENVIRONMENT ${programs})
endif()

# A sanitizer needs threads and descriptors itself.
if(NOT CMAKE_CXX_FLAGS MATCHES "fsanitize")
  add_library(lacking_system MODULE lacking_system.cpp)
  synod_compile_options(lacking_system)
  set_target_properties(lacking_system PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  add_dependencies(servers_programs lacking_system)
  synod_add_integration_tests(lack_test
    CASES NoThreads Programs LongCalculator LongLedger LongShards SLOW LongCalculator LongLedger LongShards
    ENVIRONMENT ${programs} SYNOD_LACKING_SYSTEM=$<TARGET_FILE:lacking_system>)
endif()
