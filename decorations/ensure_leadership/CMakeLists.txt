synod_add_library(ensure_leadership
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/ensure_leadership.cpp
  DEPENDS synod::node)
