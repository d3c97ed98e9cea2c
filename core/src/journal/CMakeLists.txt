file(GLOB sources CONFIGURE_DEPENDS *.cpp reading/*.cpp scrub/*.cpp)
synod_add_library(journal
  SOURCES ${sources}
  DEPENDS synod::node
  PRIVATE_DEPENDS synod::wire synod::checksum absl::status absl::statusor)
