find_package(absl REQUIRED)

synod_add_library(node
  SOURCES
    append_waiters.cpp
    disk_watch.cpp
    log_questions.cpp
    memory_storage.cpp
    retry.cpp
    runner.cpp
    runner_appends.cpp
    runner_decorations.cpp
    runner_fates.cpp
    runner_origin.cpp
    runner_reads.cpp
    runner_storage.cpp
    runner_turn.cpp
    sessions.cpp
    status.cpp
    write_queue.cpp
  DEPENDS
    synod::protocol
    absl::any_invocable
    absl::status
    absl::statusor
  PRIVATE_DEPENDS
    absl::cord)
