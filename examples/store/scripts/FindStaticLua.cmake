# Finds Lua 5.1 and its module `bit` as static libraries: StaticLua_INCLUDE_DIR and StaticLua_LIBRARIES.
# Debian: liblua5.1-0-dev and lua-bitop-dev.
find_path(StaticLua_INCLUDE_DIR NAMES lua5.1/lua.hpp)
find_library(StaticLua_LIBRARY NAMES liblua5.1.a)
find_library(StaticLua_BIT_LIBRARY NAMES liblua5.1-bitop.a)
mark_as_advanced(StaticLua_INCLUDE_DIR StaticLua_LIBRARY StaticLua_BIT_LIBRARY)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(StaticLua REQUIRED_VARS StaticLua_LIBRARY StaticLua_BIT_LIBRARY StaticLua_INCLUDE_DIR)
set(StaticLua_LIBRARIES ${StaticLua_BIT_LIBRARY} ${StaticLua_LIBRARY})
