# Reads what Synod 0.1 stored. Only the commands link it, so it is not installed.
add_library(synod_migrate STATIC EXCLUDE_FROM_ALL
  attendance.cpp migration.cpp old_chain.cpp old_format.cpp old_journal.cpp)
target_include_directories(synod_migrate PUBLIC ${PROJECT_SOURCE_DIR}/core/src)
target_link_libraries(synod_migrate PUBLIC synod::journal PRIVATE synod::state synod::checksum)
synod_compile_options(synod_migrate)
