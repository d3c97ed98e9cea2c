synod_add_library(recommended
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/packet_size.cpp src/recommended.cpp
  DEPENDS synod::node)
synod_link_decorations(synod_recommended)

get_property(includes GLOBAL PROPERTY SYNOD_DECORATIONS)
list(TRANSFORM includes REPLACE ".+" "#include <synod/decorations/\\0.hpp>\n")
list(JOIN includes "" includes)
file(CONFIGURE OUTPUT built_decorations.hpp CONTENT "#pragma once\n@includes@" @ONLY)
target_include_directories(synod_recommended PRIVATE ${CMAKE_CURRENT_BINARY_DIR})
