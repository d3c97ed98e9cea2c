if(SYNOD_GROUPS)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp journal/*.cpp network/*.cpp)
  synod_add_library(groups
    SOURCES ${sources}
    DEPENDS synod::host
    PRIVATE_DEPENDS synod::checksum absl::cord absl::strings)
endif()
