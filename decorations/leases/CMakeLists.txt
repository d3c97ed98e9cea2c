find_package(absl REQUIRED)

synod_add_library(leases
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/lease_commands.cpp src/lease_handle.cpp src/leaser.cpp src/leases.cpp
  DEPENDS synod::node
  PRIVATE_DEPENDS absl::strings absl::time)
