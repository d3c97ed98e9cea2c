find_package(absl REQUIRED)

synod_add_library(journal
  SOURCES adoption.cpp backup_writer.cpp copies.cpp format.cpp image.cpp journal.cpp loader.cpp mark_file.cpp scan.cpp segments.cpp set_aside.cpp
          snapshot_files.cpp steps.cpp survey.cpp sweeper.cpp
  DEPENDS synod::node
  PRIVATE_DEPENDS synod::wire synod::checksum absl::status absl::statusor)

synod_add_executable(synod-journal
  SOURCES tool/backup_file.cpp tool/recover.cpp tool/synod_journal.cpp
  DEPENDS synod::journal synod::posix synod::protocol_values synod::checksum)
target_include_directories(synod-journal PRIVATE ${PROJECT_SOURCE_DIR}/core/src)
install(TARGETS synod-journal RUNTIME DESTINATION ${CMAKE_INSTALL_BINDIR})
