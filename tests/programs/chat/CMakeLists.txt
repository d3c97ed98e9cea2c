if(NOT TARGET synod-chat-server)
  return()
endif()

add_custom_target(chat_programs ALL DEPENDS synod-chat-server synod-chat-client synod-chat-harness)
set(programs SYNOD_CHAT_SERVER=$<TARGET_FILE:synod-chat-server>
             SYNOD_CHAT_CLIENT=$<TARGET_FILE:synod-chat-client>
             SYNOD_CHAT_HARNESS=$<TARGET_FILE:synod-chat-harness>)
synod_add_integration_tests(chat_test
  CASES Client Server Durability LongLeaderKills LongAbsence HEAVY LongAbsence
  ENVIRONMENT ${programs})
synod_add_integration_tests(chat_harness_test
  CASES Scenarios FaultyServers Usage Cleanliness LongScenarios SLOW LongScenarios
  ENVIRONMENT ${programs})
