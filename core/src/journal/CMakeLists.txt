file(GLOB sources CONFIGURE_DEPENDS *.cpp backup/*.cpp custody/*.cpp follow/*.cpp reading/*.cpp reuse/*.cpp scrub/*.cpp writing/*.cpp)
synod_add_library(journal
  SOURCES ${sources}
  DEPENDS synod::node
  PRIVATE_DEPENDS synod::wire synod::checksum absl::cord absl::status absl::statusor absl::strings)
