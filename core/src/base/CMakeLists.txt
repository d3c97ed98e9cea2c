file(GLOB sources CONFIGURE_DEPENDS *.cpp)
synod_add_library(base SOURCES ${sources})
