# Finds Lua 5.1 and its module `bit` as static libraries: StaticLua_INCLUDE_DIR and StaticLua_LIBRARIES.
# Debian: liblua5.1-0-dev and lua-bitop-dev.
find_path(StaticLua_INCLUDE_DIR NAMES lua5.1/lua.hpp)
find_library(StaticLua_LIBRARY NAMES liblua5.1.a)
find_library(StaticLua_BIT_LIBRARY NAMES liblua5.1-bitop.a)
# Other linkers wrap more of Lua's calls, so their nodes would count other work for the same script.
find_program(StaticLua_LINKER NAMES ${_CMAKE_TOOLCHAIN_PREFIX}ld.bfd)
mark_as_advanced(StaticLua_LINKER StaticLua_INCLUDE_DIR StaticLua_LIBRARY StaticLua_BIT_LIBRARY)

include(FindPackageHandleStandardArgs)
find_package_handle_standard_args(StaticLua
  REQUIRED_VARS StaticLua_LIBRARY StaticLua_BIT_LIBRARY StaticLua_INCLUDE_DIR StaticLua_LINKER)
set(StaticLua_LIBRARIES ${StaticLua_BIT_LIBRARY} ${StaticLua_LIBRARY})
