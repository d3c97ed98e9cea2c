# Finds RocksDB and gives the target RocksDB::library.
# Debian: librocksdb-dev. Its own package file needs six more development packages, which the
# shared library does not. A static library does need them, so there the package file is used.
find_path(RocksDB_INCLUDE_DIR NAMES rocksdb/db.h)
find_library(RocksDB_LIBRARY NAMES rocksdb)
mark_as_advanced(RocksDB_INCLUDE_DIR RocksDB_LIBRARY)

set(RocksDB_LINK "${RocksDB_LIBRARY}")
if(RocksDB_LIBRARY MATCHES "\\.a$")
  find_package(RocksDB CONFIG QUIET)
  set(RocksDB_LINK "")
  if(TARGET RocksDB::rocksdb)
    set(RocksDB_LINK RocksDB::rocksdb)
  endif()
endif()

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(RocksDB REQUIRED_VARS RocksDB_LINK RocksDB_INCLUDE_DIR)

if(RocksDB_FOUND AND NOT TARGET RocksDB::library)
  add_library(RocksDB::library INTERFACE IMPORTED GLOBAL)
  set_target_properties(RocksDB::library PROPERTIES
    INTERFACE_LINK_LIBRARIES "${RocksDB_LINK}"
    INTERFACE_INCLUDE_DIRECTORIES "${RocksDB_INCLUDE_DIR}")
endif()
