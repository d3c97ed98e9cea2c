add_library(synod_journal_tool STATIC backup_file.cpp new_journal.cpp recover.cpp shared_journal.cpp survivors.cpp
                                      synod_journal.cpp)
target_link_libraries(synod_journal_tool
  PUBLIC synod_tools_shared
  PRIVATE synod::journal synod::posix synod::protocol_values synod::checksum absl::strings)
synod_compile_options(synod_journal_tool)

if(TARGET synod::groups)
  set(sources groups/group_salvage.cpp groups/import.cpp groups/machine_source.cpp groups/recover_groups.cpp
              groups/roll_call.cpp)
  target_sources(synod_journal_tool PRIVATE ${sources})
  target_link_libraries(synod_journal_tool PRIVATE synod::groups synod_migrate)
else()
  target_sources(synod_journal_tool PRIVATE groups/without_groups.cpp)
endif()

synod_add_executable(synod-journal
  SOURCES main.cpp
  DEPENDS synod_journal_tool)
