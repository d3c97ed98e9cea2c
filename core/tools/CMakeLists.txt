# The programs that are installed with the library. They include each other's headers as "tools/name/file.hpp".
include_directories(${PROJECT_SOURCE_DIR}/core ${PROJECT_SOURCE_DIR}/core/src)
set(CMAKE_RUNTIME_OUTPUT_DIRECTORY $<1:${PROJECT_BINARY_DIR}/bin>)

add_subdirectory(shared)
add_subdirectory(journal)
add_subdirectory(replay)
add_subdirectory(simulate)
if(SYNOD_COMMAND)
  add_subdirectory(command)
endif()
