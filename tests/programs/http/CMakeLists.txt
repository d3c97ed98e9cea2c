if(NOT TARGET synod::http OR NOT TARGET synod-ledger OR NOT TARGET synod-sql OR NOT TARGET synod-shards-server OR
   NOT TARGET synod-command OR NOT TARGET synod::tls)
  return()
endif()

synod_add_executable(http_notes SOURCES notes.cpp DEPENDS synod::config synod::follow synod::http)
synod_add_executable(http_stock SOURCES stock.cpp DEPENDS synod::config synod::http)
synod_add_executable(http_desk SOURCES desk.cpp DEPENDS synod::groups_config synod::follow synod::http)
add_custom_target(http_programs ALL DEPENDS synod-calculator synod-ledger synod-sql synod-shards-server synod-command)
set(programs SYNOD_NOTES=$<TARGET_FILE:http_notes> SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator>
             SYNOD_DESK=$<TARGET_FILE:http_desk>
             SYNOD_STOCK=$<TARGET_FILE:http_stock> SYNOD_LEDGER=$<TARGET_FILE:synod-ledger> SYNOD_SQL=$<TARGET_FILE:synod-sql>
             SYNOD_SHARDS=$<TARGET_FILE:synod-shards-server> SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
synod_add_integration_tests(http_test CASES Routes Waiting Refusals Users Keys Examples ENVIRONMENT ${programs})
synod_add_integration_tests(transport_test CASES Standards Room CutOff ENVIRONMENT ${programs})
synod_add_integration_tests(callers_test CASES Callers Tenants Operators ENVIRONMENT ${programs})
synod_add_integration_tests(both_kinds_test CASES BothKinds ENVIRONMENT ${programs})
synod_add_integration_tests(client_format_test CASES FromThePage ENVIRONMENT ${programs})
synod_add_integration_tests(life_test CASES PlannedStop Members ENVIRONMENT ${programs})
