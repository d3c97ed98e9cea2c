synod_add_library(snapshots
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/snapshots.cpp
  DEPENDS synod::node)
