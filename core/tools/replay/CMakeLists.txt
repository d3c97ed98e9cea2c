synod_add_executable(synod-replay
  SOURCES replay.cpp
  DEPENDS synod::simulation absl::strings absl::time)
