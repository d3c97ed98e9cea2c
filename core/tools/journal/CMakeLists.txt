add_library(synod_journal_tool STATIC backup_file.cpp kinship.cpp new_journal.cpp recover.cpp roll_call.cpp
                                      shared_journal.cpp survivors.cpp synod_journal.cpp)
target_link_libraries(synod_journal_tool
  PUBLIC synod_tools_shared
  PRIVATE synod_migrate synod::journal synod::posix synod::protocol_values synod::checksum absl::strings)
synod_compile_options(synod_journal_tool)

if(NOT TARGET synod::groups)
  target_sources(synod_journal_tool PRIVATE without_groups.cpp)
endif()

synod_add_executable(synod-journal
  SOURCES main.cpp
  DEPENDS synod_journal_tool)
