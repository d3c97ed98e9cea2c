# Machines with many groups, on simulated time, links and disks. Not installed.
file(GLOB sources CONFIGURE_DEPENDS *.cpp)
add_library(synod_simulated_groups STATIC ${sources})
target_include_directories(synod_simulated_groups PUBLIC ${PROJECT_SOURCE_DIR}/core ${PROJECT_SOURCE_DIR}/core/src)
target_link_libraries(synod_simulated_groups PUBLIC synod::groups synod::simulation synod::checksum synod::recommended)
synod_compile_options(synod_simulated_groups)
