# The programs that are installed with the library. They include each other's headers as "tools/name/file.hpp".
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY $<1:${PROJECT_BINARY_DIR}/bin>)

add_subdirectory(shared)
add_subdirectory(journal)
add_subdirectory(replay)
add_subdirectory(simulate)
if(SYNOD_COMMAND)
  add_subdirectory(migrate)
  add_subdirectory(command)
endif()
add_subdirectory(../optional/groups/tools groups)
add_subdirectory(../optional/sqlite/tools sqlite)
add_subdirectory(../optional/tls/tools tls)
