synod_add_executable(synod-command
  SOURCES admin.cpp answer.cpp cert.cpp help.cpp main.cpp programs.cpp
  DEPENDS absl::strings absl::time nlohmann_json::nlohmann_json $<TARGET_NAME_IF_EXISTS:synod::tls>)
target_include_directories(synod-command PRIVATE ${PROJECT_SOURCE_DIR}/core/src)
target_compile_definitions(synod-command PRIVATE SYNOD_VERSION="${PROJECT_VERSION}")
set(bin ${PROJECT_BINARY_DIR}/bin)
set_target_properties(synod-command PROPERTIES OUTPUT_NAME synod RUNTIME_OUTPUT_DIRECTORY $<1:${bin}>)

# The command looks for these programs in its own directory.
add_dependencies(synod-command synod-journal)
foreach(program synod-journal synod-replay synod-simulate)
  add_custom_command(TARGET synod-command POST_BUILD VERBATIM
    COMMAND ${CMAKE_COMMAND} -E create_symlink $<TARGET_FILE_DIR:${program}>/${program} ${bin}/${program})
endforeach()
