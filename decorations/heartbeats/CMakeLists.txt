synod_add_library(heartbeats
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/heartbeats.cpp
  DEPENDS synod::node)
