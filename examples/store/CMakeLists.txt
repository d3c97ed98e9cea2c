foreach(part tls monitor delegation ensure_leadership master_leases membership)
  if(NOT TARGET synod::${part})
    message(STATUS "The store is not built: it needs synod::${part}")
    return()
  endif()
endforeach()

list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/scripts)
find_package(StaticLua QUIET)
if(NOT StaticLua_FOUND OR NOT CMAKE_SIZEOF_VOID_P EQUAL 8)
  message(STATUS "The store is not built: it needs 64 bits, GNU ld, and Lua (liblua5.1-0-dev and lua-bitop-dev)")
  return()
endif()

# Lua as one object, without its libraries for files and the system. Its calls of each wrapped function f go
# to __wrap_f, in scripts/meter.cpp or scripts/numbers.cpp.
set(libraries luaopen_base luaopen_bit luaopen_math luaopen_string luaopen_table)
set(wrapped luaD_poscall luaD_precall luaF_findupval luaH_get luaH_getn luaH_getnum luaH_getstr luaH_next luaH_set
            luaH_setnum luaH_setstr luaO_pushvfstring luaO_str2d luaS_newlstr luaX_next lua_checkstack lua_getstack
            strcoll sprintf __sprintf_chk acos asin atan atan2 cos cosh exp fmod log log10 pow sin sinh tan tanh)
list(TRANSFORM libraries PREPEND --undefined=)
list(TRANSFORM wrapped PREPEND --wrap=)
add_custom_command(OUTPUT lua.o DEPENDS ${StaticLua_LIBRARIES} VERBATIM
  COMMAND ${StaticLua_LINKER} -r ${libraries} ${wrapped} ${StaticLua_LIBRARIES} -o lua.o)

# The replicated state.
file(GLOB sources CONFIGURE_DEPENDS resp/*.cpp keys/*.cpp commands/*.cpp streams/*.cpp presence/*.cpp)
file(GLOB script_sources CONFIGURE_DEPENDS scripts/*.cpp)
add_library(store_state STATIC store.cpp ${sources} ${script_sources} ${CMAKE_CURRENT_BINARY_DIR}/lua.o)
target_include_directories(store_state SYSTEM PRIVATE ${StaticLua_INCLUDE_DIR})
target_link_libraries(store_state PRIVATE OpenSSL::Crypto)
target_include_directories(store_state PUBLIC ${PROJECT_SOURCE_DIR}/examples)
target_link_libraries(store_state PUBLIC synod::state synod::membership absl::btree absl::strings)
# A fused multiply-add rounds differently, and only some processors have one.
target_compile_options(store_state PRIVATE -ffp-contract=off)
synod_compile_options(store_state)

# The conversations with clients, without I/O.
file(GLOB sources CONFIGURE_DEPENDS server/*.cpp server/jobs/*.cpp)
add_library(store_server STATIC ${sources})
target_link_libraries(store_server PUBLIC store_state)
synod_compile_options(store_server)

if(NOT SYNOD_EXAMPLES)
  return()  # The fuzz targets need only the libraries.
endif()
file(GLOB sources CONFIGURE_DEPENDS node/*.cpp)
synod_add_executable(synod-store
  SOURCES main.cpp ${sources}
  DEPENDS store_server examples_common synod::config)
