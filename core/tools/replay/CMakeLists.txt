add_library(synod_replay_tool STATIC replay.cpp)
target_link_libraries(synod_replay_tool
  PUBLIC synod_tools_shared
  PRIVATE synod::simulation absl::strings absl::time)
synod_compile_options(synod_replay_tool)

synod_add_executable(synod-replay
  SOURCES main.cpp
  DEPENDS synod_replay_tool)
