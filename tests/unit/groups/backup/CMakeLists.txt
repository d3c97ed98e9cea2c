if(TARGET synod::sqlite AND TARGET synod::delegation AND TARGET synod_journal_tool)
  synod_add_test(groups_backup_test LABEL unit SOURCES backup_test.cpp import_test.cpp
    DEPENDS synod::groups synod::sqlite synod::recommended synod::delegation synod_journal_tool)
  synod_add_test(groups_recovery_test LABEL unit SOURCES recovery_test.cpp recovery_rules_test.cpp
    DEPENDS synod::groups_admin synod::sqlite synod::recommended synod::delegation synod_journal_tool)
endif()
