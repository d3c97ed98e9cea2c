# A part of synod::settings that the tools use too. CLI11 has only headers, so a program that links the installed
# library does not need it. It takes long to compile, and reads a few words once.
synod_add_library(flags
  SOURCES flag_parser.cpp
  DEPENDS synod::base absl::statusor
  PRIVATE_DEPENDS $<BUILD_INTERFACE:CLI11::CLI11>)
synod_runs_seldom(synod_flags)

if(NOT SYNOD_CONFIG)
  return()
endif()

synod_add_library(settings
  SOURCES log_settings.cpp setting_values.cpp settings.cpp settings_file.cpp
  DEPENDS synod::host
  PRIVATE_DEPENDS synod::flags spdlog::spdlog tomlplusplus::tomlplusplus absl::strings absl::time)

# A part of synod::config. Only this one differs between subsets of the decorations.
synod_add_library(decoration_settings
  SOURCES by_node.cpp decoration_settings.cpp
  DEPENDS synod::recommended synod::settings
  PRIVATE_DEPENDS absl::strings)
synod_link_decorations(synod_decoration_settings)
target_include_directories(synod_decoration_settings PRIVATE $<TARGET_PROPERTY:synod_recommended,BINARY_DIR>)

synod_add_library(config
  SOURCES member_settings.cpp node_settings.cpp server_config.cpp start_check.cpp user_settings.cpp
  DEPENDS synod::serve synod::settings $<TARGET_NAME_IF_EXISTS:synod::tls> $<TARGET_NAME_IF_EXISTS:synod::monitor>
  PRIVATE_DEPENDS synod::decoration_settings absl::strings)
