# What all the programs use. It needs only the standard library, and is not installed.
add_library(synod_tools_shared STATIC flags.cpp output.cpp)
target_include_directories(synod_tools_shared PUBLIC ${PROJECT_SOURCE_DIR}/core ${PROJECT_SOURCE_DIR}/core/src)
synod_compile_options(synod_tools_shared)
