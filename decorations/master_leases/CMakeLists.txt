synod_add_library(master_leases
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/master_leases.cpp
  DEPENDS synod::node)
