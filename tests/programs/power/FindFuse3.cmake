# Finds libfuse 3 and gives the target Fuse3::fuse.
# Debian: libfuse3-dev.
find_path(Fuse3_INCLUDE_DIR NAMES fuse3/fuse_lowlevel.h)
find_library(Fuse3_LIBRARY NAMES fuse3)
mark_as_advanced(Fuse3_INCLUDE_DIR Fuse3_LIBRARY)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(Fuse3 REQUIRED_VARS Fuse3_LIBRARY Fuse3_INCLUDE_DIR)

if(Fuse3_FOUND AND NOT TARGET Fuse3::fuse)
  add_library(Fuse3::fuse UNKNOWN IMPORTED)
  set_target_properties(Fuse3::fuse PROPERTIES
    IMPORTED_LOCATION "${Fuse3_LIBRARY}"
    INTERFACE_INCLUDE_DIRECTORIES "${Fuse3_INCLUDE_DIR}")
endif()
