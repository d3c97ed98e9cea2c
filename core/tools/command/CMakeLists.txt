synod_add_executable(synod-command
  SOURCES admin.cpp answer.cpp help.cpp main.cpp programs.cpp remote.cpp
  DEPENDS synod_journal_tool synod_migrate_tool synod_replay_tool synod_simulate_tool
          absl::strings absl::time nlohmann_json::nlohmann_json $<TARGET_NAME_IF_EXISTS:synod::tls>)
set_target_properties(synod-command PROPERTIES OUTPUT_NAME synod)
add_dependencies(synod-command synod-journal)  # Its messages name that program.
