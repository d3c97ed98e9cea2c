synod_add_executable(synod-journal
  SOURCES backup_file.cpp recover.cpp synod_journal.cpp
  DEPENDS synod::journal synod::posix synod::protocol_values synod::checksum)
