synod_add_executable(synod-command
  SOURCES admin.cpp answer.cpp cert.cpp help.cpp main.cpp programs.cpp
  DEPENDS absl::strings absl::time nlohmann_json::nlohmann_json $<TARGET_NAME_IF_EXISTS:synod::tls>)
target_compile_definitions(synod-command PRIVATE SYNOD_VERSION="${PROJECT_VERSION}")
set_target_properties(synod-command PROPERTIES OUTPUT_NAME synod)

# The command looks for these programs in its own directory.
add_dependencies(synod-command synod-journal)
