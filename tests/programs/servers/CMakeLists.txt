# The cases of tests/integration that need the store or the chat, which that folder does not build.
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
