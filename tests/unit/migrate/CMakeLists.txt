synod_add_test(migrate_test LABEL unit
  SOURCES attendance_test.cpp migration_test.cpp old_journal_test.cpp
  DEPENDS synod_migrate synod::checksum)
