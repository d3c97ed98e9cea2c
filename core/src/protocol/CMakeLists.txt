add_subdirectory(values)

file(GLOB parts CONFIGURE_DEPENDS shared/*.cpp log/*.cpp leader/*.cpp reads/*.cpp paxos/*.cpp acceptor/*.cpp
                                  snapshots/*.cpp members/*.cpp doubt/*.cpp learning/*.cpp proposer/*.cpp rest/*.cpp
                                  skipping/*.cpp replica/*.cpp)
file(GLOB recording CONFIGURE_DEPENDS recording/*.cpp)
synod_add_library(protocol
  SOURCES ${parts} ${recording}
  DEPENDS synod::protocol_values)
# The parts are one unit, so that the compiler can inline them into each other.
set_target_properties(synod_protocol PROPERTIES UNITY_BUILD_MODE GROUP)
set_source_files_properties(${parts} PROPERTIES UNITY_GROUP parts)
set_source_files_properties(${recording} PROPERTIES UNITY_GROUP recording)
if(SYNOD_BY_FOLDER)
  foreach(source IN LISTS parts)
    string(REGEX REPLACE ".*/([^/]+)/[^/]+$" "\\1" folder ${source})
    set_source_files_properties(${source} PROPERTIES UNITY_GROUP ${folder})
  endforeach()
endif()
