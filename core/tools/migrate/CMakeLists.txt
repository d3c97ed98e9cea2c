add_library(synod_migrate_tool STATIC migrate.cpp path_lock.cpp sources.cpp target.cpp)
target_link_libraries(synod_migrate_tool
  PUBLIC synod_tools_shared
  PRIVATE synod_migrate synod_journal_tool synod::posix)
synod_compile_options(synod_migrate_tool)
