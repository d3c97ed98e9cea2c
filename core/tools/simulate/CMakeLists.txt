# For the programs that can choose a mutant. It is not installed.
if(SYNOD_MUTANTS)
  add_library(synod_mutants ALIAS synod_base)
else()
  add_library(synod_mutants STATIC no_mutants.cpp)
  target_include_directories(synod_mutants PRIVATE ${PROJECT_SOURCE_DIR}/core/src)
  synod_compile_options(synod_mutants)
endif()

# With the decorations that are built: they are no part of the core, and this program is none either.
# A library besides, not installed: tests run the same tool over a state machine that is broken.
add_library(synod_simulate_tool STATIC
  arguments.cpp
  child.cpp
  decorate.cpp
  fleet.cpp
  output_watch.cpp
  play.cpp
  report_text.cpp
  tool.cpp
  totals.cpp)
target_link_libraries(synod_simulate_tool PUBLIC synod::simulation synod_tools_shared PRIVATE synod_mutants absl::strings)
synod_link_decorations(synod_simulate_tool)
synod_compile_options(synod_simulate_tool)
# Only these sources differ between subsets of the decorations.
set_source_files_properties(decorate.cpp play.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
# It sees the inside of a replica, so each change of the protocol compiles it again.
set_source_files_properties(output_watch.cpp PROPERTIES SKIP_UNITY_BUILD_INCLUSION ON)
if(TARGET synod::groups)
  set_source_files_properties(play.cpp PROPERTIES COMPILE_DEFINITIONS SYNOD_HAS_GROUPS)
endif()

synod_add_executable(synod-simulate
  SOURCES main.cpp
  DEPENDS synod_simulate_tool)
