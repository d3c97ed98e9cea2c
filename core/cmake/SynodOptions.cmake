# How options are declared and read. An option that a user has set either takes effect, or causes a warning.

# The cause of the warning follows the name of the option, in one or more strings.
function(synod_warn_ignored name)
  string(CONCAT cause ${ARGN})
  message(WARNING "${name}=${${name}} has no effect, because ${cause}.")
endfunction()

# CMake takes every word that it does not know for ON, and the value of an unset shell variable for OFF.
function(synod_check_switch name)
  string(TOUPPER "${${name}}" value)
  list(APPEND ARGN ON)
  list(JOIN ARGN ", " choices)
  if(value STREQUAL "")
    message(WARNING "${name} is empty, which counts as OFF. Give ${choices} or OFF.")
  elseif(${name} AND NOT value MATCHES "^(YES|TRUE|Y|[0-9]+)$" AND NOT value IN_LIST ARGN)
    message(WARNING "${name}=${${name}} counts as ON. Give ${choices} or OFF.")
  endif()
endfunction()

# An option that is ON or OFF.
macro(synod_switch name help default)
  option(${name} "${help}" ${default})
  synod_check_switch(${name})
endmacro()

# An option that is AUTO, ON or OFF. AUTO means ON wherever the other options and the packages allow it.
macro(synod_auto_switch name help)
  set(${name} AUTO CACHE STRING "${help}: AUTO, ON or OFF")
  if(${name} MATCHES "^[Aa]uto$")
    set(${name} AUTO)
  endif()
  synod_check_switch(${name} AUTO)
endmacro()

# Turns an option off for this run. The cause follows its name.
macro(synod_leave_out name)
  if(${name} STREQUAL "AUTO")
    message(STATUS "${name} is off, because " ${ARGN})
  elseif(${name})
    synod_warn_ignored(${name} ${ARGN})
  endif()
  set(${name} OFF)
endmacro()

# An option for a part that needs the packages after `help`. ON requires them.
macro(synod_optional_part name help)
  synod_auto_switch(${name} "${help}")
  foreach(package ${ARGN})
    if(${name} STREQUAL "AUTO")
      find_package(${package} ${SYNOD_VERSION_OF_${package}} ${SYNOD_MODE_OF_${package}} QUIET)
      if(NOT ${package}_FOUND)
        synod_leave_out(${name} "${package} ${SYNOD_VERSION_OF_${package}} was not found")
      endif()
    elseif(${name})
      find_package(${package} ${SYNOD_VERSION_OF_${package}} ${SYNOD_MODE_OF_${package}} REQUIRED)
    endif()
  endforeach()
endmacro()

# Warns if the option is set, but all the options after it are off.
function(synod_option_needs name)
  foreach(other IN LISTS ARGN)
    if(${other})
      return()
    endif()
  endforeach()
  if(${name} AND NOT ${name} STREQUAL "AUTO")
    list(JOIN ARGN " or " others)
    synod_warn_ignored(${name} "it needs ${others}")
  endif()
endfunction()

# Without a build type, or with an unknown one, CMake does not optimise, and a node is many times slower.
function(synod_choose_build_type)
  string(TOUPPER "${CMAKE_BUILD_TYPE}" type)
  if(CMAKE_CXX_FLAGS MATCHES "(^| )-O")
    return()
  elseif(NOT PROJECT_IS_TOP_LEVEL)
    if(NOT type AND NOT CMAKE_CONFIGURATION_TYPES)
      message(STATUS "Synod is not optimised, because CMAKE_BUILD_TYPE is not given")
    endif()
  elseif(CMAKE_CONFIGURATION_TYPES)
    if(NOT CMAKE_DEFAULT_BUILD_TYPE)
      message(WARNING "This generator takes no CMAKE_BUILD_TYPE. To optimise, build with --config Release.")
    endif()
  elseif(NOT type)
    message(STATUS "CMAKE_BUILD_TYPE is not given, so it is Release")
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo, Debug, MinSizeRel or None" FORCE)
  elseif(NOT type STREQUAL "NONE" AND NOT CMAKE_CXX_FLAGS_${type})
    message(WARNING "CMAKE_BUILD_TYPE=${CMAKE_BUILD_TYPE} has no flags, so the build is not optimised. "
                    "Give Release, RelWithDebInfo, Debug, MinSizeRel or None.")
  endif()
endfunction()
