if(NOT TARGET synod::membership)
  synod_leave_out(SYNOD_GROUPS "the decoration membership is not built")
endif()
if(NOT SYNOD_GROUPS)
  return()
endif()

file(GLOB sources CONFIGURE_DEPENDS *.cpp backup/*.cpp catalog/*.cpp journal/*.cpp machine/*.cpp memory/*.cpp
                                    network/*.cpp recovery/*.cpp station/*.cpp)
foreach(source IN LISTS sources)
  get_filename_component(folder ${source} DIRECTORY)
  get_filename_component(name ${folder} NAME)
  set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${name})
endforeach()

synod_add_library(groups
  SOURCES ${sources}
  DEPENDS synod::host synod::membership
  PRIVATE_DEPENDS synod::checksum absl::btree absl::cord absl::strings)
set_target_properties(synod_groups PROPERTIES UNITY_BUILD_MODE GROUP)
foreach(library admin client monitor serve)
  add_subdirectory(${library})
endforeach()
