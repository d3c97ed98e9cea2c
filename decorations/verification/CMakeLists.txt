synod_add_library(verification
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/comparison.cpp src/verification.cpp
  DEPENDS synod::node)
