find_package(absl REQUIRED)

synod_add_library(window
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/window.cpp src/window_control.cpp
  DEPENDS synod::node
  PRIVATE_DEPENDS absl::strings)
