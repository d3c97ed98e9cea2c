file(GLOB sources CONFIGURE_DEPENDS *.cpp admin/*.cpp waiting/*.cpp)
synod_add_library(client
  SOURCES ${sources}
  DEPENDS synod::requests synod::host
  PRIVATE_DEPENDS synod::checksum absl::function_ref absl::strings absl::time)
