# `synod groups` only talks to a host, so it needs none of the libraries.
if(TARGET synod-command)
  target_sources(synod-command PRIVATE command.cpp)
endif()
if(NOT TARGET synod::groups)
  return()
endif()

file(GLOB sources CONFIGURE_DEPENDS journal/*.cpp)
target_sources(synod_journal_tool PRIVATE ${sources})
target_link_libraries(synod_journal_tool PRIVATE synod::groups)

# Machines with many groups, on simulated time, links and disks. Not installed.
file(GLOB sources CONFIGURE_DEPENDS simulate/*.cpp)
add_library(synod_simulated_groups STATIC ${sources})
target_link_libraries(synod_simulated_groups
  PUBLIC synod_tools_shared synod::groups synod::simulation synod::checksum synod::recommended)
synod_compile_options(synod_simulated_groups)
target_link_libraries(synod_simulate_tool PRIVATE synod_simulated_groups)
