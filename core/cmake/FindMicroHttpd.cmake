# Finds GNU libmicrohttpd and gives the target MicroHttpd::microhttpd.
# Debian: libmicrohttpd-dev.
find_path(MicroHttpd_INCLUDE_DIR NAMES microhttpd.h)
find_library(MicroHttpd_LIBRARY NAMES microhttpd)
mark_as_advanced(MicroHttpd_INCLUDE_DIR MicroHttpd_LIBRARY)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(MicroHttpd REQUIRED_VARS MicroHttpd_LIBRARY MicroHttpd_INCLUDE_DIR)

if(MicroHttpd_FOUND AND NOT TARGET MicroHttpd::microhttpd)
  add_library(MicroHttpd::microhttpd UNKNOWN IMPORTED GLOBAL)
  set_target_properties(MicroHttpd::microhttpd PROPERTIES
    IMPORTED_LOCATION "${MicroHttpd_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${MicroHttpd_INCLUDE_DIR}")
endif()
