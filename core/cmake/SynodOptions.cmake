# How options are declared and read. An option that a user has set either takes effect, or causes a warning.

# The cause of the warning follows the name of the option, in one or more strings.
function(synod_warn_ignored name)
  string(CONCAT cause ${ARGN})
  message(WARNING "${name}=${${name}} has no effect, because ${cause}.")
endfunction()

# CMake takes every word that it does not know for ON.
function(synod_check_switch name)
  string(TOUPPER "${${name}}" value)
  if(${name} AND NOT value MATCHES "^(ON|YES|TRUE|Y|[0-9]+)$" AND NOT "${${name}}" IN_LIST ARGN)
    list(APPEND ARGN ON)
    list(JOIN ARGN ", " choices)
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
  # In a build folder of an older release, ON with this text is the default. A -D replaces the text.
  get_property(synod_cached_help CACHE ${name} PROPERTY HELPSTRING)
  if(synod_cached_help STREQUAL "${help}" AND "$CACHE{${name}}" STREQUAL "ON")
    unset(${name} CACHE)
  endif()
  set(${name} AUTO CACHE STRING "${help}: AUTO, ON or OFF")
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
      find_package(${package} ${SYNOD_VERSION_OF_${package}} QUIET)
      if(NOT ${package}_FOUND)
        synod_leave_out(${name} "${package} ${SYNOD_VERSION_OF_${package}} was not found")
      endif()
    elseif(${name})
      find_package(${package} ${SYNOD_VERSION_OF_${package}} REQUIRED)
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

# Without a build type, CMake does not optimise, and a node is many times slower.
function(synod_choose_build_type)
  if(CMAKE_BUILD_TYPE OR CMAKE_CONFIGURATION_TYPES OR CMAKE_CXX_FLAGS MATCHES "(^| )-O")
    return()
  elseif(PROJECT_IS_TOP_LEVEL)
    message(STATUS "CMAKE_BUILD_TYPE is not given, so it is Release")
    set(CMAKE_BUILD_TYPE Release CACHE STRING "Release, RelWithDebInfo, Debug, MinSizeRel or None" FORCE)
  else()
    message(STATUS "Synod is not optimised, because CMAKE_BUILD_TYPE is not given")
  endif()
endfunction()
