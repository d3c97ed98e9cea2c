find_package(absl REQUIRED)

synod_add_library(client
  SOURCES admin_commands.cpp admin_port.cpp client_core.cpp client_link.cpp client_port.cpp
          client_trace.cpp status_line.cpp
  DEPENDS synod::requests synod::host
  PRIVATE_DEPENDS synod::checksum absl::strings absl::time)
