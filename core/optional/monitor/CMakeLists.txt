if(NOT SYNOD_MONITOR)
  return()
endif()

# The page is part of the library.
set_property(DIRECTORY APPEND PROPERTY CMAKE_CONFIGURE_DEPENDS page.html page.js)
file(READ page.html html)
file(READ page.js script)
configure_file(page.cpp.in page.cpp @ONLY)

synod_add_library(monitor
  SOURCES http_server.cpp metrics.cpp monitor.cpp ${CMAKE_CURRENT_BINARY_DIR}/page.cpp
  DEPENDS synod::client
  PRIVATE_DEPENDS absl::strings prometheus-cpp::core MicroHttpd::microhttpd)
target_compile_definitions(synod_monitor INTERFACE SYNOD_HAS_MONITOR)
