synod_add_library(autofill
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/autofill.cpp
  DEPENDS synod::node)
