synod_add_test(trace_test LABEL traces
  SOURCES
    trace_test.cpp
    harness/actor.cpp
    harness/backup.cpp
    harness/commands.cpp
    harness/disk_damage.cpp
    harness/drawn_story.cpp
    harness/options.cpp
    harness/scripted_state.cpp
    harness/stage.cpp
    harness/story.cpp
  DEPENDS synod::protocol synod::simulation synod_mutants)
