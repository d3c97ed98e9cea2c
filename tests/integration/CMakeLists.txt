# Nodes in this process, over TCP and with journals.
if(TARGET synod::delegation)
  synod_add_test(node_test LABEL integration
                 SOURCES admin_port_test.cpp client_test.cpp node_test.cpp node_copies_test.cpp
                         node_cancel_test.cpp node_coroutine_test.cpp node_life_test.cpp node_members_test.cpp
                         feed_test.cpp ordered_test.cpp append_all_test.cpp read_handlers_test.cpp
                 DEPENDS synod::client synod::delegation synod::follow synod::recommended)
  if(CMAKE_CXX_COMPILER_ID STREQUAL "GNU" AND CMAKE_CXX_COMPILER_VERSION VERSION_GREATER_EQUAL 13)
    # A unity build includes the sources, so g++ takes a lambda in a coroutine's frame for one in a header.
    target_compile_options(node_test PRIVATE -Wno-subobject-linkage)
  endif()
  if(TARGET synod::leases AND TARGET synod::membership AND TARGET synod::window)
    target_sources(node_test PRIVATE node_components_test.cpp)
    target_link_libraries(node_test PRIVATE synod::leases synod::membership synod::window)
  endif()
  if(TARGET synod::tls)
    target_sources(node_test PRIVATE client_tls_test.cpp)
    target_link_libraries(node_test PRIVATE synod::tls)
  endif()
  synod_add_test(waiting_test LABEL integration SOURCES waiting_test.cpp
                 DEPENDS synod::client synod::delegation synod::recommended)
  if(TARGET synod::sqlite)
    target_sources(waiting_test PRIVATE waiting_on_disk_test.cpp)
    target_link_libraries(waiting_test PRIVATE synod::sqlite)
    target_sources(node_test PRIVATE node_on_disk_test.cpp)
    target_link_libraries(node_test PRIVATE synod::sqlite SQLite3::SQLite3)
  endif()
  if(TARGET synod::monitor)
    target_sources(node_test PRIVATE monitor_test.cpp)
    target_link_libraries(node_test PRIVATE synod::monitor)
  endif()
  add_dependencies(node_test synod-journal)

  # A program of its own, because it replaces a function of the C library.
  synod_add_test(backup_test LABEL integration
                 SOURCES backup_test.cpp
                 DEPENDS synod::host synod::delegation synod::recommended)
  add_dependencies(backup_test synod-journal)

  # A program that cannot be right does not compile, and the message names the remedy.
  function(synod_add_refused file)
    string(REPLACE ".cpp" "" name ${file})
    add_test(NAME integration.${name}
             COMMAND ${Python3_EXECUTABLE} -B refused_test.py ${file} ${CMAKE_CXX_COMPILER}
                     "-I$<JOIN:$<TARGET_PROPERTY:node_test,INCLUDE_DIRECTORIES>,;-I>"
             WORKING_DIRECTORY ${CMAKE_CURRENT_SOURCE_DIR} COMMAND_EXPAND_LISTS)
    set_tests_properties(integration.${name} PROPERTIES LABELS integration TIMEOUT 300)
  endfunction()
  synod_add_refused(refused.cpp)
  synod_add_refused(refused_states.cpp)
endif()

if(TARGET synod::delegation AND TARGET synod::track_leadership AND TARGET synod::verification)
  synod_add_test(in_process_test LABEL integration
                 SOURCES in_process_cluster_test.cpp leader_terms_test.cpp leader_work_test.cpp typed_queries_test.cpp
                 DEPENDS synod::serve synod::delegation synod::track_leadership synod::verification)
  # g++ takes Asio's memory for coroutines for a mismatch, and the sources of a unity build for headers.
  target_compile_options(in_process_test PRIVATE
                         "$<$<CXX_COMPILER_ID:GNU>:-Wno-mismatched-new-delete;-Wno-subobject-linkage>")
  if(TARGET synod::groups)
    target_sources(in_process_test PRIVATE leader_work_of_group_test.cpp)
    target_link_libraries(in_process_test PRIVATE synod::groups)
  endif()
endif()

# A program of its own, because it handles signals.
synod_add_test(serve_test LABEL integration SOURCES serve_test.cpp state_voter_test.cpp void_test.cpp
               DEPENDS synod::serve synod::follow)
if(TARGET synod::config)
  target_sources(serve_test PRIVATE configured_server_test.cpp)
  target_link_libraries(serve_test PRIVATE synod::config)
endif()

add_test(NAME integration.processes_test
         COMMAND ${Python3_EXECUTABLE} -B ${PROJECT_SOURCE_DIR}/tests/support/processes_test.py)
set_tests_properties(integration.processes_test PROPERTIES LABELS integration TIMEOUT 300)

if(TARGET synod-calculator)
  add_library(hanging_disk MODULE hanging_disk.cpp)
  synod_compile_options(hanging_disk)
  set_target_properties(hanging_disk PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  # The programs must be there before the tests of this folder run.
  add_custom_target(integration_programs ALL DEPENDS synod-calculator synod-journal hanging_disk)
  set(cases Answers Decorations Repeats Crashes Memory Recovery Disk Hostility Clients)
  if(TARGET synod::delegation)
    list(APPEND cases Leadership)
  endif()
  get_property(left_out GLOBAL PROPERTY SYNOD_DECORATIONS_LEFT_OUT)
  if(NOT left_out)
    list(APPEND cases Extras Members)
  endif()
  synod_add_integration_tests(calculator_test
    CASES ${cases}
    SLOW Clients Hostility
    ENVIRONMENT SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator>
                SYNOD_JOURNAL=$<TARGET_FILE:synod-journal>
                SYNOD_HANGING_DISK=$<TARGET_FILE:hanging_disk>)
  synod_add_integration_tests(write_path_test
    CASES LongPaths
    ENVIRONMENT SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator> SYNOD_HANGING_DISK=$<TARGET_FILE:hanging_disk>
                SYNOD_FASTEST_PATH=$<IF:$<BOOL:${SYNOD_IO_URING}>,io_uring,direct>)
  synod_add_integration_tests(start_test
    CASES Floors LongJournal
    ENVIRONMENT SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator>)
  synod_add_integration_tests(calculator_switches_test
    CASES LongSwitches Multicast
    ENVIRONMENT SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator>)
  synod_add_integration_tests(forgetting_test
    CASES LongBadTail LongRollback LongHoleBesideARollback LongFilesAside LongOnceAlone
    ENVIRONMENT SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator> SYNOD_JOURNAL=$<TARGET_FILE:synod-journal>)
  if(SYNOD_TLS AND SYNOD_MONITOR AND SYNOD_COMMAND AND NOT left_out)
    add_dependencies(integration_programs synod-command)
    set(programs SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator> SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
    synod_add_integration_tests(certificates_test CASES LongCertificates ENVIRONMENT ${programs})
    synod_add_integration_tests(text_test CASES LongText LongRemoteAdmin ENVIRONMENT ${programs})
    synod_add_integration_tests(command_test CASES LongCommand LongOperation ENVIRONMENT ${programs})
    synod_add_integration_tests(config_test CASES Calculator ENVIRONMENT ${programs})
    synod_add_integration_tests(service_test CASES Logs Life Users Backups ENVIRONMENT ${programs})
    synod_add_integration_tests(disks_test CASES LongUnsure Founding Scrubbing ENVIRONMENT ${programs})
    synod_add_integration_tests(freshness_test CASES Freshness OnceAlone ENVIRONMENT ${programs})
    synod_add_integration_tests(recovery_test CASES LongRounds LongWrites LongOldCluster ENVIRONMENT ${programs})
    synod_add_integration_tests(live_page_test CASES LongLivePage ENVIRONMENT ${programs})
    synod_add_integration_tests(links_test CASES LongWedgedProxy LongClients ENVIRONMENT ${programs})
    synod_add_integration_tests(closed_ports_test CASES OtherMachine OtherUser Sandbox ENVIRONMENT ${programs})
    synod_add_integration_tests(move_to_tls_test CASES LongMove ENVIRONMENT ${programs})
    synod_add_integration_tests(names_test CASES LongNames ENVIRONMENT ${programs})
    synod_add_integration_tests(replay_test CASES LongReplay ENVIRONMENT ${programs})
    synod_add_integration_tests(upgrade_test CASES LongOldFiles LongRemoval ENVIRONMENT ${programs})
    synod_add_integration_tests(tls_test CASES LongRefusals LongRenewal LongOneFile ENVIRONMENT ${programs})
    if(TARGET synod::http)
      synod_add_integration_tests(one_file_test CASES FiveCommands ENVIRONMENT ${programs})
    endif()
  endif()
  if(SYNOD_COMMAND AND NOT left_out)
    add_library(interrupted_disk MODULE interrupted_disk.cpp)
    add_library(unreadable_sector MODULE unreadable_sector.cpp)
    foreach(fault interrupted_disk unreadable_sector)
      synod_compile_options(${fault})
      set_target_properties(${fault} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
      add_dependencies(integration_programs synod-command ${fault})
    endforeach()
    set(programs SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator> SYNOD_COMMAND=$<TARGET_FILE:synod-command>)
    synod_add_integration_tests(migrate_test
      CASES Files OldClients LongInterruptions LongServing SLOW LongServing
      ENVIRONMENT ${programs} SYNOD_INTERRUPTED_DISK=$<TARGET_FILE:interrupted_disk>)
    set(unreadable_cases LongTools)
    if(TARGET synod_groups)
      list(APPEND unreadable_cases LongImport)
    endif()
    synod_add_integration_tests(unreadable_test CASES ${unreadable_cases}
      ENVIRONMENT ${programs} SYNOD_UNREADABLE_SECTOR=$<TARGET_FILE:unreadable_sector>)
  endif()
  if(NOT left_out)
    synod_add_integration_tests(machines_test
      CASES Descriptors Listening LongCauses LongNames SLOW LongCauses LongNames
      ENVIRONMENT SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator>)
  endif()
  synod_add_integration_tests(run_script_test
    CASES RunScript SLOW RunScript
    ENVIRONMENT SYNOD_CALCULATOR=$<TARGET_FILE:synod-calculator>)
endif()

if(TARGET synod-sql AND TARGET synod::delegation)
  add_library(sql_extension MODULE sql_extension.cpp)
  synod_compile_options(sql_extension)
  target_link_libraries(sql_extension PRIVATE SQLite3::SQLite3)
  set_target_properties(sql_extension PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  add_dependencies(synod-sql sql_extension)
  add_custom_target(sql_programs ALL DEPENDS synod-sql)
  synod_add_integration_tests(sql_test
    CASES Privacy Moving Differential LongAbsence LongMathematics LongScript
    ENVIRONMENT SYNOD_SQL=$<TARGET_FILE:synod-sql> SYNOD_SQLITE=$<TARGET_FILE:synod-sqlite>
                SYNOD_SQL_EXTENSION=$<TARGET_FILE:sql_extension>)
  synod_add_integration_tests(sql_shell_test
    CASES Session LongSession
    ENVIRONMENT SYNOD_SQL=$<TARGET_FILE:synod-sql> SYNOD_SQLITE=$<TARGET_FILE:synod-sqlite>)
endif()

if(TARGET synod-ledger AND TARGET synod::delegation)
  add_library(forgetful_disk MODULE forgetful_disk.cpp)
  synod_compile_options(forgetful_disk)
  set_target_properties(forgetful_disk PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
  add_custom_target(ledger_programs ALL DEPENDS synod-ledger synod-journal forgetful_disk)
  synod_add_integration_tests(ledger_test
    CASES Commands Feed LongScript
    ENVIRONMENT SYNOD_LEDGER=$<TARGET_FILE:synod-ledger> SYNOD_JOURNAL=$<TARGET_FILE:synod-journal>)
  synod_add_integration_tests(ledger_crash_test
    CASES LongStrikes HEAVY LongStrikes
    ENVIRONMENT SYNOD_LEDGER=$<TARGET_FILE:synod-ledger> SYNOD_FORGETFUL_DISK=$<TARGET_FILE:forgetful_disk>)
endif()
