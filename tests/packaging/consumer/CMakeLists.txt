# A project that uses Synod: installed, or, with SYNOD_SOURCE, as a subdirectory or by FetchContent.
cmake_minimum_required(VERSION 4.4)
project(consumer LANGUAGES CXX)

set(SYNOD_BINARY ${PROJECT_BINARY_DIR}/synod CACHE PATH "Where Synod is built")
set(SYNOD_LAUNCHER "${CMAKE_CXX_COMPILER_LAUNCHER}" CACHE STRING "The compiler's launcher for Synod")

if(SYNOD_SOURCE)
  block(SCOPE_FOR VARIABLES)
    set(CMAKE_CXX_COMPILER_LAUNCHER "${SYNOD_LAUNCHER}")
    if(FETCH)
      include(FetchContent)
      FetchContent_Declare(synod SOURCE_DIR ${SYNOD_SOURCE} BINARY_DIR ${SYNOD_BINARY})
      FetchContent_MakeAvailable(synod)
    else()
      add_subdirectory(${SYNOD_SOURCE} ${SYNOD_BINARY})
    endif()
  endblock()
else()
  if(NOT STATIC_ONLY)
    set(shared shared)
  endif()
  find_package(synod 0.4 REQUIRED COMPONENTS client heartbeats monitor recommended serve ${shared} simulation tls)
endif()

# Neither Synod nor what it includes may cause a warning.
add_compile_options(-Wall -Wextra -Wpedantic -Werror)

set(libraries synod::client synod::heartbeats synod::recommended synod::serve
              $<TARGET_NAME_IF_EXISTS:synod::tls> $<TARGET_NAME_IF_EXISTS:synod::monitor>)
add_library(parts OBJECT consumer.cpp)
set_target_properties(parts PROPERTIES POSITION_INDEPENDENT_CODE ON)
target_link_libraries(parts PRIVATE ${libraries})
target_precompile_headers(parts PRIVATE <synod/node.hpp>)  # As the README recommends.

add_executable(consumer $<TARGET_OBJECTS:parts>)
target_link_libraries(consumer PRIVATE ${libraries})

# The project's own shared library, with Synod and main() inside.
add_library(own SHARED $<TARGET_OBJECTS:parts>)
target_link_libraries(own PRIVATE ${libraries})
file(CONFIGURE OUTPUT empty.cpp CONTENT "")
add_executable(consumer-own empty.cpp)
target_link_libraries(consumer-own PRIVATE own)

add_executable(consumer-one $<TARGET_OBJECTS:parts>)
target_link_libraries(consumer-one PRIVATE synod::synod $<TARGET_NAME_IF_EXISTS:synod::tls>
                                           $<TARGET_NAME_IF_EXISTS:synod::monitor>)

if(TARGET synod::shared)
  add_executable(consumer-shared $<TARGET_OBJECTS:parts>)
  target_link_libraries(consumer-shared PRIVATE synod::shared)
endif()

if(NOT SYNOD_SOURCE AND NOT STATIC_ONLY)
  find_package(synod 0.4 REQUIRED COMPONENTS config)
  add_executable(consumer-config $<TARGET_OBJECTS:parts>)
  target_link_libraries(consumer-config PRIVATE ${libraries} "$<LINK_LIBRARY:WHOLE_ARCHIVE,synod::config>")
  find_package(synod 0.4 REQUIRED COMPONENTS groups_config)
  add_executable(consumer-groups $<TARGET_OBJECTS:parts>)
  target_link_libraries(consumer-groups PRIVATE ${libraries} "$<LINK_LIBRARY:WHOLE_ARCHIVE,synod::groups_config>")
endif()

if(NOT SYNOD_SOURCE AND NOT STATIC_ONLY)
  find_package(synod 0.4 REQUIRED COMPONENTS sqlite rocksdb)
  add_executable(consumer-databases databases.cpp)
  target_link_libraries(consumer-databases PRIVATE synod::sqlite synod::rocksdb)
endif()

add_executable(check check.cpp)
target_link_libraries(check PRIVATE synod::simulation)
