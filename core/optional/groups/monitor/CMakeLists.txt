if(NOT TARGET synod::monitor)
  return()
endif()

set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS groups.js)
file(READ groups.js script)
configure_file(script.cpp.in script.cpp @ONLY)

synod_add_library(groups_monitor
  SOURCES census_json.cpp census_metrics.cpp host_monitor.cpp ${CMAKE_CURRENT_BINARY_DIR}/script.cpp
  DEPENDS synod::groups synod::monitor
  PRIVATE_DEPENDS synod::groups_admin absl::strings)
