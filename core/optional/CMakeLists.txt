# The libraries that a node does not need. They lie above the core and the decorations, and their private headers
# are included as "folder/name.hpp". core/tools adds their folders `tools` to the programs.
include_directories(.)
foreach(part follow tls http monitor sqlite rocksdb serve groups)
  add_subdirectory(${part})
endforeach()
