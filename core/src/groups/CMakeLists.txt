if(NOT SYNOD_GROUPS)
  return()
endif()
if(NOT TARGET synod::membership)
  message(STATUS "SYNOD_GROUPS is off, because the decoration membership is not built")
  return()
endif()

# A folder with a CMakeLists.txt is a library of its own. All other sources belong to synod::groups.
file(GLOB libraries CONFIGURE_DEPENDS */CMakeLists.txt)
list(TRANSFORM libraries REPLACE "/CMakeLists.txt$" "")
file(GLOB sources CONFIGURE_DEPENDS *.cpp */*.cpp)
set(own_sources)
foreach(source IN LISTS sources)
  get_filename_component(folder ${source} DIRECTORY)
  if(NOT folder IN_LIST libraries)
    list(APPEND own_sources ${source})
    get_filename_component(name ${folder} NAME)
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${name})
  endif()
endforeach()

synod_add_library(groups
  SOURCES ${own_sources}
  DEPENDS synod::host synod::membership
  PRIVATE_DEPENDS synod::checksum absl::btree absl::cord absl::strings)
set_target_properties(synod_groups PROPERTIES UNITY_BUILD_MODE GROUP)
foreach(library IN LISTS libraries)
  add_subdirectory(${library})
endforeach()
