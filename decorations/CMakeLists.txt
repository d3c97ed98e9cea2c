# Each folder here is a decoration, with include/ and src/ and a row in recommended/src/recommended.cpp.
file(GLOB decorations CONFIGURE_DEPENDS RELATIVE ${CMAKE_CURRENT_SOURCE_DIR} */src)
list(TRANSFORM decorations REPLACE "/src$" "")
list(REMOVE_ITEM decorations recommended)

# A decoration is built if this list names it and its own option is not OFF.
set(SYNOD_DECORATIONS all CACHE STRING "The decorations to build: all, none, or a list of names")
string(REGEX MATCHALL "[^,; ]+" listed "${SYNOD_DECORATIONS}")
if(listed STREQUAL "")
  message(WARNING "SYNOD_DECORATIONS is empty, which counts as none. Give all, none, or a list of names.")
elseif(listed STREQUAL "all")
  set(listed ${decorations})
elseif(listed STREQUAL "none")
  set(listed "")
endif()
foreach(name IN LISTS listed)
  if(NOT name IN_LIST decorations)
    list(JOIN decorations ", " known)
    message(FATAL_ERROR "SYNOD_DECORATIONS: no decoration is called '${name}'. "
                        "Give all, none, or a list of these: ${known}.")
  endif()
endforeach()

foreach(decoration IN LISTS decorations)
  string(TOUPPER SYNOD_${decoration} option_name)
  synod_auto_switch(${option_name} "Build the decoration ${decoration}")
  if(NOT decoration IN_LIST listed)
    if(${option_name} AND NOT ${option_name} STREQUAL "AUTO")
      synod_warn_ignored(${option_name} "SYNOD_DECORATIONS does not name ${decoration}. Add it to that list")
    endif()
    set(${option_name} OFF)
  elseif(NOT ${option_name} AND NOT SYNOD_DECORATIONS STREQUAL "all")
    message(WARNING "SYNOD_DECORATIONS names ${decoration}, which is not built, because ${option_name} is OFF.")
  endif()
  if(${option_name})
    file(GLOB sources CONFIGURE_DEPENDS ${decoration}/src/*.cpp)
    synod_add_library(${decoration} INCLUDE ${CMAKE_CURRENT_SOURCE_DIR}/${decoration}/include
                      SOURCES ${sources} DEPENDS synod::node PRIVATE_DEPENDS absl::strings absl::time)
    set_property(GLOBAL APPEND PROPERTY SYNOD_DECORATIONS ${decoration})
  else()
    set_property(GLOBAL APPEND PROPERTY SYNOD_DECORATIONS_LEFT_OUT ${decoration})
  endif()
endforeach()

# Links the decorations that are built, and defines SYNOD_HAS_<NAME> for each, in this target only.
function(synod_link_decorations target)
  get_property(built GLOBAL PROPERTY SYNOD_DECORATIONS)
  foreach(decoration IN LISTS built)
    string(TOUPPER SYNOD_HAS_${decoration} definition)
    target_link_libraries(${target} PRIVATE synod::${decoration})
    target_compile_definitions(${target} PRIVATE ${definition})
  endforeach()
endfunction()

# Always built. It is installed, and its header is checked, like a decoration.
add_subdirectory(recommended)
set_property(GLOBAL APPEND PROPERTY SYNOD_DECORATIONS recommended)

# A state with one of these components needs its library, also in a program that only simulates.
foreach(decoration leases membership window)
  if(TARGET synod_${decoration})
    target_link_libraries(synod_simulation INTERFACE synod::${decoration})
  endif()
endforeach()
