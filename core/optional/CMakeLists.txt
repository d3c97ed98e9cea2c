# The libraries that a program can do without. Their private headers are included as "folder/name.hpp". core/tools
# adds their folders `tools` to the programs.
include_directories(.)
foreach(part requests disk client follow simulation tls http monitor sqlite rocksdb serve groups)
  add_subdirectory(${part})
endforeach()
