
# The program must be there before the tests of this folder run.
add_custom_target(console_programs ALL DEPENDS synod-console)

set(program SYNOD_CONSOLE=$<TARGET_FILE:synod-console>)
synod_add_integration_tests(console_paxos_test
  CASES Sessions Trace Majorities Races Connections Diagram LongRandomSessions SLOW LongRandomSessions
  ENVIRONMENT ${program})
synod_add_integration_tests(console_disk_test
  CASES Persistence WrongDirectories LongKills SLOW LongKills
  ENVIRONMENT ${program})

set(cases BadInput Options)
if(EDITLINE_LIBRARY AND EDITLINE_INCLUDE_DIR)
  list(APPEND cases Terminal)
endif()
synod_add_integration_tests(console_input_test CASES ${cases} ENVIRONMENT ${program})
