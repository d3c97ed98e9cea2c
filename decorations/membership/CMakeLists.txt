find_package(absl REQUIRED)

synod_add_library(membership
  INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/include
  SOURCES src/member_change.cpp src/member_commands.cpp src/member_control.cpp src/membership.cpp src/readiness.cpp
  DEPENDS synod::node
  PRIVATE_DEPENDS absl::strings)
