# A project of its own: it finds an installed Synod, and uses only its public headers. Synod's build contains it too.
cmake_minimum_required(VERSION 4.4)
project(store LANGUAGES CXX)

set(parts config tls monitor delegation ensure_leadership master_leases membership verification)
if(PROJECT_IS_TOP_LEVEL)
  if(NOT CMAKE_BUILD_TYPE AND NOT CMAKE_CONFIGURATION_TYPES AND NOT CMAKE_CXX_FLAGS MATCHES "(^| )-O")
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo, Debug, MinSizeRel or None" FORCE)
  endif()
  find_package(synod 0.5 REQUIRED COMPONENTS ${parts})
  option(STORE_TESTS "Build the tests" OFF)
  if(NOT DEFINED CMAKE_UNITY_BUILD)
    set(CMAKE_UNITY_BUILD ON)  # Most of the time goes into the headers.
  endif()
  set(CMAKE_UNITY_BUILD_BATCH_SIZE 30)
  set(CMAKE_CXX_SCAN_FOR_MODULES OFF)  # CMake would not combine the sources that it scans.
  # Headers are included as "store/name.hpp", whatever this folder is called.
  set(include_folder ${PROJECT_BINARY_DIR}/include)
  file(MAKE_DIRECTORY ${include_folder})
  file(CREATE_LINK ${PROJECT_SOURCE_DIR} ${include_folder}/store SYMBOLIC)
  set(lack FATAL_ERROR)
else()
  cmake_path(GET PROJECT_SOURCE_DIR PARENT_PATH include_folder)
  set(lack STATUS)
  if(STORE_TESTS)
    message(WARNING "STORE_TESTS has no effect in Synod's build. SYNOD_TESTS builds the store's tests.")
  endif()
endif()

foreach(part IN LISTS parts)
  if(NOT TARGET synod::${part})
    message(${lack} "The store is not built: it needs synod::${part}")
    return()
  endif()
endforeach()
list(APPEND CMAKE_MODULE_PATH ${CMAKE_CURRENT_SOURCE_DIR}/scripts)
find_package(StaticLua QUIET)
if(NOT StaticLua_FOUND OR NOT CMAKE_SIZEOF_VOID_P EQUAL 8)
  message(${lack} "The store is not built: it needs 64 bits, GNU ld, and Lua (liblua5.1-0-dev and lua-bitop-dev)")
  return()
endif()

function(store_compile_options target)
  if(COMMAND synod_compile_options)
    synod_compile_options(${target})
  else()
    target_compile_features(${target} PRIVATE cxx_std_23)
    set_target_properties(${target} PROPERTIES CXX_EXTENSIONS OFF)
  endif()
endfunction()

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
target_include_directories(store_state PUBLIC ${include_folder})
target_link_libraries(store_state PUBLIC synod::state synod::membership absl::btree absl::strings)
# A fused multiply-add rounds differently, and only some processors have one.
target_compile_options(store_state PRIVATE -ffp-contract=off)
store_compile_options(store_state)

# The conversations with clients, without I/O.
file(GLOB sources CONFIGURE_DEPENDS server/*.cpp server/jobs/*.cpp server/peers/*.cpp)
add_library(store_server STATIC ${sources})
target_link_libraries(store_server PUBLIC store_state)
store_compile_options(store_server)

if(NOT PROJECT_IS_TOP_LEVEL AND NOT SYNOD_EXAMPLES)
  return()  # Synod's fuzz targets need only the libraries.
endif()
file(GLOB sources CONFIGURE_DEPENDS node/*.cpp)
add_executable(synod-store main.cpp ${sources})
target_link_libraries(synod-store PRIVATE store_server synod::config synod::verification)
store_compile_options(synod-store)

# Synod's build adds this folder later, with the flags of its own tests.
if(PROJECT_IS_TOP_LEVEL AND STORE_TESTS)
  enable_testing()
  add_subdirectory(tests)
endif()
