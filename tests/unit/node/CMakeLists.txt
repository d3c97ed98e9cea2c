synod_add_test(synod_unit_node LABEL unit
  SOURCES
    address_book_test.cpp
    append_waiters_test.cpp
    disk_watch_test.cpp
    read_waiters_test.cpp
    retry_test.cpp
    snapshot_holds_test.cpp
    snapshot_schedule_test.cpp
    status_test.cpp
    write_queue_test.cpp
  DEPENDS synod::node)

# The runner and its parts over a scripted replica, which is linked in the place of the real one.
synod_add_test(synod_unit_runner LABEL unit
  SOURCES
    append_fates_test.cpp
    appends_test.cpp
    hooks_test.cpp
    own_row_test.cpp
    runner_append_test.cpp
    runner_origin_test.cpp
    runner_test.cpp
    scripted_replica.cpp
    small_world.cpp
    snapshot_reads_test.cpp
    storage_work_test.cpp
  DEPENDS synod::node)
# The library's replica may be linked besides, for something else in the same object: the first one,
# which is the scripted one, is taken.
target_link_options(synod_unit_runner PRIVATE -Wl,--allow-multiple-definition)
