# What all the programs use. It is not installed.
add_library(synod_tools_shared STATIC flags.cpp output.cpp)
target_include_directories(synod_tools_shared
  PUBLIC ${PROJECT_SOURCE_DIR}/core ${PROJECT_SOURCE_DIR}/core/src ${PROJECT_SOURCE_DIR}/core/optional)
target_link_libraries(synod_tools_shared PUBLIC synod::base PRIVATE synod::flags)
synod_compile_options(synod_tools_shared)
