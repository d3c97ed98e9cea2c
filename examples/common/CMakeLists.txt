find_package(nlohmann_json REQUIRED)

add_library(examples_common STATIC addresses.cpp command_line.cpp counters.cpp
                                   member_switches.cpp network.cpp prompt.cpp stats_file.cpp switches.cpp)
# Its headers are included as "common/name.hpp".
target_include_directories(examples_common PUBLIC ${PROJECT_SOURCE_DIR}/examples)
target_link_libraries(examples_common PUBLIC synod::client synod::settings
                                      PRIVATE nlohmann_json::nlohmann_json)
synod_compile_options(examples_common)

find_library(EDITLINE_LIBRARY edit)
find_path(EDITLINE_INCLUDE_DIR editline/readline.h)
if(EDITLINE_LIBRARY AND EDITLINE_INCLUDE_DIR)
  target_link_libraries(examples_common PRIVATE ${EDITLINE_LIBRARY})
  target_include_directories(examples_common SYSTEM PRIVATE ${EDITLINE_INCLUDE_DIR})
  target_compile_definitions(examples_common PRIVATE EXAMPLES_HAVE_EDITLINE)
else()
  message(STATUS "libedit is missing: the examples' prompts have no history and no completion")
endif()
