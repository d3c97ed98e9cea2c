synod_add_test(synod_unit_node LABEL unit
  SOURCES
    address_book_test.cpp
    appends/append_run_test.cpp
    appends/append_waiters_test.cpp
    storage/disk_watch_test.cpp
    duration_test.cpp
    read_waiters_test.cpp
    appends/retry_test.cpp
    silence_watch_test.cpp
    storage/snapshot_holds_test.cpp
    storage/snapshot_pause_test.cpp
    storage/snapshot_schedule_test.cpp
    status_test.cpp
    storage/write_queue_test.cpp
  DEPENDS synod::node)

# The runner and its parts over a scripted replica, which is linked in the place of the real one.
synod_add_test(synod_unit_runner LABEL unit
  SOURCES
    appends/append_fates_test.cpp
    appends/appends_test.cpp
    shared/hooks_test.cpp
    appends/own_row_test.cpp
    runner_append_test.cpp
    runner_origin_test.cpp
    runner_runs_test.cpp
    runner_still_test.cpp
    runner_test.cpp
    runner_votes_test.cpp
    scripted_replica.cpp
    small_world.cpp
    storage/scrubber_test.cpp
    storage/snapshot_gate_test.cpp
    storage/snapshot_reads_test.cpp
    storage/snapshot_slices_test.cpp
    storage/storage_work_test.cpp
  DEPENDS synod::node)
# The library's replica may be linked besides, for something else in the same object: the first one,
# which is the scripted one, is taken.
target_link_options(synod_unit_runner PRIVATE -Wl,--allow-multiple-definition)

if(TARGET synod::delegation)
  synod_add_test(streams_test LABEL unit
    SOURCES padding_test.cpp small_world.cpp streams_test.cpp
    DEPENDS synod::delegation synod::journal synod::requests synod::simulated_disk)
endif()

synod_add_test(old_cluster_test LABEL unit
  SOURCES envelope_test.cpp old_cluster_test.cpp small_world.cpp
  DEPENDS synod::journal synod::node synod::simulated_disk synod::wire)
