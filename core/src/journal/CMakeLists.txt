synod_add_library(journal
  DEPENDS synod::node
  PRIVATE_DEPENDS synod::wire synod::checksum absl::status absl::statusor)

synod_add_executable(synod-journal
  SOURCES tool/backup_file.cpp tool/recover.cpp tool/synod_journal.cpp
  DEPENDS synod::journal synod::posix synod::protocol_values synod::checksum)
target_include_directories(synod-journal PRIVATE ${PROJECT_SOURCE_DIR}/core/src)
