synod_add_executable(synod-replay
  SOURCES replay_main.cpp
  DEPENDS synod::simulation absl::strings absl::time)
