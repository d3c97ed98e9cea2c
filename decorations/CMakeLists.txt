# One option each, and what it needs of the others: with heartbeats on, track_leadership is built too.
set(needed_by_heartbeats track_leadership)

set(decorations track_leadership delegation heartbeats catch_up ensure_leadership master_leases)
set(wanted "")
foreach(decoration IN LISTS decorations)
  string(TOUPPER SYNOD_${decoration} option_name)
  option(${option_name} "Build the decoration ${decoration}" ON)
  if(${option_name})
    list(APPEND wanted ${decoration} ${needed_by_${decoration}})
  endif()
endforeach()

foreach(decoration IN LISTS decorations)
  if(decoration IN_LIST wanted AND EXISTS ${CMAKE_CURRENT_SOURCE_DIR}/${decoration}/CMakeLists.txt)
    add_subdirectory(${decoration})
    set_property(GLOBAL APPEND PROPERTY SYNOD_DECORATIONS ${decoration})
  endif()
endforeach()
