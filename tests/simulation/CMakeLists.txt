synod_add_test(simulation_test LABEL simulation
  SOURCES
    check_crash_test.cpp
    check_progress_test.cpp
    check_test.cpp
    check_voter_test.cpp
    checker_test.cpp
    fault_classes_test.cpp
    faults_test.cpp
    feed_checker_test.cpp
    linearizability_test.cpp
    list_state_test.cpp
    liveness_test.cpp
    long_promise_test.cpp
    minimize_test.cpp
    network_test.cpp
    no_excuse_test.cpp
    recording_test.cpp
    register_histories_test.cpp
    rehearsal_test.cpp
    scheduler_test.cpp
    scrub_test.cpp
    seeds_test.cpp
    skipping_test.cpp
    snapshot_interruption_test.cpp
    snapshot_rate_test.cpp
    snapshot_transfer_test.cpp
    state_ledger_test.cpp
    strangers_test.cpp
    timeline_test.cpp
    upgrade_test.cpp
  DEPENDS synod::simulation)

synod_add_test(lost_entries_test LABEL simulation
  SOURCES crossings_test.cpp disk_audit_test.cpp read_back_test.cpp
  DEPENDS synod::simulation)

if(TARGET synod::delegation)
  synod_add_test(snapshot_rota_test LABEL simulation
    SOURCES snapshot_rota_test.cpp
    DEPENDS synod::simulation synod::delegation)
endif()

synod_add_test(on_disk_test LABEL simulation
  SOURCES on_disk_test.cpp
  DEPENDS synod::simulation)

synod_add_test(journal_catch_up_test LABEL simulation
  SOURCES catch_up_test.cpp
  DEPENDS synod::simulation)

if(TARGET synod::sqlite)
  synod_add_test(check_on_disk_test LABEL simulation
    SOURCES check_on_disk_test.cpp
    DEPENDS synod::simulation synod::sqlite SQLite3::SQLite3)
endif()

# Puts its own functions in front of the library's that tell the time.
synod_add_test(simulated_clock_test LABEL simulation
  SOURCES clock_test.cpp
  DEPENDS synod::simulation)

# H15 with and without the decorations.
if(TARGET synod::delegation)
  synod_add_test(partial_partition_test LABEL simulation
    SOURCES link_graphs_test.cpp partial_partition_test.cpp
    DEPENDS synod::simulation synod::delegation synod::recommended)
endif()

# Machines and links that are slow or far away.
if(TARGET synod::delegation AND TARGET synod::ensure_leadership)
  synod_add_test(gray_test LABEL simulation
    SOURCES distant_transfer_test.cpp fastest_leader_test.cpp gray_classes_test.cpp silent_leader_test.cpp
    DEPENDS synod::simulation synod::delegation synod::ensure_leadership)
endif()

if(TARGET synod::delegation AND TARGET synod::leases AND TARGET synod::membership)
  synod_add_test(rest_test LABEL simulation
    SOURCES rest_test.cpp resting_links_test.cpp resting_start_test.cpp
    DEPENDS synod::simulation synod::state synod::recommended synod::leases synod::membership)
endif()

if(TARGET synod::delegation)
  synod_add_test(state_time_test LABEL simulation
    SOURCES answer_versions_test.cpp notify_check_test.cpp state_time_test.cpp
    DEPENDS synod::simulation synod::state synod::recommended)
endif()

synod_add_test(keyed_appends_test LABEL simulation
  SOURCES keyed_appends_test.cpp ../unit/node/small_world.cpp
  DEPENDS synod::journal synod::node synod::simulated_disk synod::wire)

synod_add_test(output_watch_test LABEL simulation
  SOURCES output_watch_test.cpp
  DEPENDS synod_simulate_tool)

# The tool over state machines that are wrong: nothing fails in a healthy build.
add_executable(broken-simulate broken_simulate.cpp)
target_include_directories(broken-simulate PRIVATE ${PROJECT_SOURCE_DIR}/tests)
target_link_libraries(broken-simulate PRIVATE synod_simulate_tool)
synod_compile_options(broken-simulate)
# The scripts below run these, too, so a build of tests_simulation alone makes them.
add_dependencies(broken-simulate synod-simulate trace_test)

find_package(Python3 COMPONENTS Interpreter REQUIRED)

# Each case of a Python test file is a CTest test.
function(synod_add_simulation_tests file)
  cmake_parse_arguments(arg "" "" "CASES;ENVIRONMENT" ${ARGN})
  foreach(case IN LISTS arg_CASES)
    add_test(NAME simulation.${file}.${case}
             COMMAND Python3::Interpreter -B ${CMAKE_CURRENT_SOURCE_DIR}/${file}.py ${case})
    set_tests_properties(simulation.${file}.${case} PROPERTIES
      LABELS simulation TIMEOUT 300 ENVIRONMENT "${arg_ENVIRONMENT}")
  endforeach()
endfunction()

synod_add_simulation_tests(simulate_tool_test
  CASES Usage OneSeed ManySeeds Minimize Deaths
  ENVIRONMENT
    SYNOD_SIMULATE=$<TARGET_FILE:synod-simulate>
    SYNOD_BROKEN_SIMULATE=$<TARGET_FILE:broken-simulate>)
synod_add_simulation_tests(diagram_test
  CASES Story Swarm Filters Hostile Large
  ENVIRONMENT
    SYNOD_SIMULATE=$<TARGET_FILE:synod-simulate>
    SYNOD_BROKEN_SIMULATE=$<TARGET_FILE:broken-simulate>
    SYNOD_TRACE_TEST=$<TARGET_FILE:trace_test>)
