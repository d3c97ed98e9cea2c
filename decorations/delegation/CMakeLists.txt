synod_add_library(delegation
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES
    src/delegation.cpp
    src/delegation_origin.cpp
    src/delegation_server.cpp
    src/read_detour.cpp
  DEPENDS synod::node)
