# synod_add_library(NAME SOURCES … DEPENDS … ), synod_add_executable, synod_add_test:
# the same language level, warnings and include folders for every target of the project.
include(GNUInstallDirs)

function(synod_compile_options target)
  target_compile_features(${target} PUBLIC cxx_std_23)
  set_target_properties(${target} PROPERTIES CXX_EXTENSIONS OFF)
  target_compile_options(${target} PRIVATE -Wall -Wextra -Wpedantic -Wshadow -Wconversion
                                           -Wno-sign-conversion -Wnon-virtual-dtor)
  # Where g++ moves an optional or a variant that holds no value, it warns that the value is not initialised.
  target_compile_options(${target} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:-Wno-maybe-uninitialized>")
  # Debian 12's Abseil includes the empty header <ciso646>, which libstdc++ warns of. This is that header's include
  # guard. Unlike -Wno-cpp, it hides no other warning from the programs that use Synod.
  target_compile_definitions(${target} PUBLIC _GLIBCXX_CISO646)
  # The libraries can become part of a shared one. Programs get the same flags for the precompiled headers.
  target_compile_options(${target} PRIVATE -fPIC -fno-semantic-interposition)
  if(SYNOD_WERROR)
    target_compile_options(${target} PRIVATE -Werror)
  endif()
  if(SYNOD_PRECOMPILE)
    # g++ spends a tenth of its time on collecting garbage, to save a sixth of its memory.
    target_compile_options(${target} PRIVATE "$<$<CXX_COMPILER_ID:GNU>:--param=ggc-min-heapsize=1000000>")
    # Lets ccache recognise the same precompiled headers.
    target_compile_options(${target} PRIVATE "$<$<CXX_COMPILER_ID:Clang>:SHELL:-Xclang -fno-pch-timestamp>")
  endif()
  if(target IN_LIST SYNOD_UNOPTIMISED)
    target_compile_options(${target} PRIVATE -O0)
  elseif(SYNOD_PRECOMPILED)
    target_precompile_headers(${target} REUSE_FROM ${SYNOD_PRECOMPILED})
  endif()
  if(CMAKE_UNITY_BUILD)
    # It names the sources by their full paths; in a __FILE__ these would keep ccache from finding
    # what another clone compiled.
    target_compile_options(${target} PRIVATE -fmacro-prefix-map=${synod_SOURCE_DIR}/=)
  endif()
endfunction()

# All later targets share these precompiled headers, so they must have the same flags.
function(synod_precompile name)
  unset(SYNOD_PRECOMPILED)
  file(CONFIGURE OUTPUT ${name}.cpp CONTENT "")
  add_library(${name} OBJECT EXCLUDE_FROM_ALL ${CMAKE_CURRENT_BINARY_DIR}/${name}.cpp)
  synod_compile_options(${name})
  foreach(library absl::statusor Asio::asio cereal::cereal)
    target_include_directories(${name} SYSTEM PRIVATE $<TARGET_PROPERTY:${library},INTERFACE_INCLUDE_DIRECTORIES>)
  endforeach()
  target_precompile_headers(${name} PRIVATE <algorithm> <chrono> <deque> <functional> <map> <memory> <optional>
    <set> <span> <string> <variant> <vector> <absl/functional/any_invocable.h> <absl/status/statusor.h> ${ARGN})
  if(CMAKE_CXX_COMPILER_ID STREQUAL "Clang")
    # What clang precompiles names its folder, so it must not come from another clone's cache entry.
    set_target_properties(${name} PROPERTIES
      CXX_COMPILER_LAUNCHER ${CMAKE_CURRENT_FUNCTION_LIST_DIR}/precompile.sh)
    # CMake would also name the header itself, in a form whose path ccache 4.7 does not make relative.
    set(CMAKE_CXX_COMPILE_OPTIONS_USE_PCH -Xclang -include-pch -Xclang <PCH_FILE> PARENT_SCOPE)
  endif()
  set(SYNOD_PRECOMPILED ${name} PARENT_SCOPE)
endfunction()

# For code that runs once or seldom, such as the reading of settings. It compiles a third faster with little
# optimisation.
function(synod_runs_seldom)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  foreach(target IN LISTS ARGN)
    if(TARGET ${target} AND NOT target IN_LIST SYNOD_UNOPTIMISED AND CMAKE_CXX_FLAGS_${type} MATCHES "-O[23]")
      target_compile_options(${target} PRIVATE -O1)
      # g++ 16 refuses headers that were precompiled with more optimisation.
      set_target_properties(${target} PROPERTIES DISABLE_PRECOMPILE_HEADERS ON)
    endif()
  endforeach()
endfunction()

# For a library that is compiled only to see that it compiles: one source at a time, and fast.
function(synod_only_compile target)
  set_target_properties(${target} PROPERTIES UNITY_BUILD OFF DISABLE_PRECOMPILE_HEADERS ON)
  target_compile_options(${target} PRIVATE -O0 -g0)
endfunction()

# The library synod::NAME. Public headers come from the folder given by INCLUDE (default:
# core/include), private ones from core/src and, for the libraries there, core/optional. Without SOURCES, it takes
# all sources in its folder.
function(synod_add_library name)
  cmake_parse_arguments(arg "" "INCLUDE" "SOURCES;DEPENDS;PRIVATE_DEPENDS" ${ARGN})
  if(NOT arg_INCLUDE)
    set(arg_INCLUDE ${PROJECT_SOURCE_DIR}/core/include)
  endif()
  if(NOT arg_SOURCES)
    file(GLOB arg_SOURCES CONFIGURE_DEPENDS *.cpp)
  endif()
  set(target synod_${name})
  add_library(${target} STATIC ${arg_SOURCES})
  add_library(synod::${name} ALIAS ${target})
  set_target_properties(${target} PROPERTIES EXPORT_NAME ${name})
  target_include_directories(${target}
    PUBLIC $<BUILD_INTERFACE:${arg_INCLUDE}> $<INSTALL_INTERFACE:${CMAKE_INSTALL_INCLUDEDIR}>
    PRIVATE ${PROJECT_SOURCE_DIR}/core/src)
  target_link_libraries(${target} PUBLIC ${arg_DEPENDS} PRIVATE ${arg_PRIVATE_DEPENDS})
  synod_compile_options(${target})
  set_property(GLOBAL APPEND PROPERTY SYNOD_LIBRARIES ${target})
endfunction()

function(synod_add_executable name)
  cmake_parse_arguments(arg "" "" "SOURCES;DEPENDS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS})
  synod_compile_options(${name})
endfunction()

# A GoogleTest executable, each of its cases a CTest test. LABEL: unit, traces, simulation,
# decorations, integration, packaging or tidy. PREFIX goes before the name of each case.
function(synod_add_test name)
  cmake_parse_arguments(arg "" "LABEL;PREFIX" "SOURCES;DEPENDS" ${ARGN})
  add_executable(${name} ${arg_SOURCES})
  target_include_directories(${name} PRIVATE ${PROJECT_SOURCE_DIR}/core/src ${PROJECT_SOURCE_DIR}/core/optional
                                             ${PROJECT_SOURCE_DIR}/tests)
  target_link_libraries(${name} PRIVATE ${arg_DEPENDS} GTest::gtest GTest::gmock GTest::gtest_main
                        $<TARGET_NAME_IF_EXISTS:synod_test_paths> $<TARGET_NAME_IF_EXISTS:synod_thread_sanitizer>)
  synod_compile_options(${name})
  gtest_discover_tests(${name} NO_PRETTY_VALUES DISCOVERY_TIMEOUT 60 TEST_PREFIX "${arg_PREFIX}"
                       PROPERTIES LABELS "${arg_LABEL}" TIMEOUT 300)
endfunction()
