# Include it after find_package(SQLite3). CMake 4.3 deprecates the name SQLite::SQLite3, but Conan has no other.
# This is no alias, because the installed package would then contain the old name.
if(TARGET SQLite::SQLite3 AND NOT TARGET SQLite3::SQLite3)
  add_library(SQLite3::SQLite3 INTERFACE IMPORTED)
  set_target_properties(SQLite3::SQLite3 PROPERTIES INTERFACE_LINK_LIBRARIES SQLite::SQLite3)
endif()
