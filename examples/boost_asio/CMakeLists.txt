find_package(Boost 1.74 CONFIG QUIET)
if(NOT Boost_FOUND)
  return()
endif()

synod_add_executable(synod-boost-counter SOURCES counter.cpp main.cpp DEPENDS synod::host Boost::headers)
# No source may see both kinds of Asio, so they are neither merged nor given precompiled headers.
set_target_properties(synod-boost-counter PROPERTIES
  UNITY_BUILD OFF DISABLE_PRECOMPILE_HEADERS ON EXCLUDE_FROM_ALL ON)
