# The exhaustive search over the classes of core/src/protocol/paxos (docs/models.md).
add_executable(paxos_search
  acceptors.cpp judge.cpp leaders.cpp learners.cpp main.cpp search.cpp setup.cpp setups.cpp words.cpp world.cpp)
target_include_directories(paxos_search PRIVATE ${PROJECT_SOURCE_DIR}/core/src)
target_link_libraries(paxos_search PRIVATE synod::protocol)
synod_compile_options(paxos_search)
# It visits millions of states, so it is optimised even where the other tests and their precompiled headers are not.
target_compile_options(paxos_search PRIVATE -O2)
set_target_properties(paxos_search PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)

foreach(suite small broken large)
  add_test(NAME paxos.${suite} COMMAND paxos_search ${suite})
  set_tests_properties(paxos.${suite} PROPERTIES LABELS paxos TIMEOUT 1800)
endforeach()
