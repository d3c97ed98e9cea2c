# Above the core and the decorations, because it needs both.
synod_add_library(serve
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/serve.cpp src/service_manager.cpp
  DEPENDS synod::client synod::recommended)
add_subdirectory(config)
add_subdirectory(groups)
