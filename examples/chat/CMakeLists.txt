if(NOT TARGET synod::delegation OR NOT TARGET synod::ensure_leadership OR NOT TARGET synod::snapshots)
  return()
endif()
find_package(nlohmann_json REQUIRED)

synod_add_executable(synod-chat-server
  SOURCES server/arguments.cpp server/data_directory.cpp server/main.cpp
  DEPENDS examples_common synod::config)

# What the client and the harness share.
add_library(chat_parts STATIC connection.cpp list_text.cpp)
target_link_libraries(chat_parts PUBLIC examples_common absl::strings)
synod_compile_options(chat_parts)

synod_add_executable(synod-chat-client SOURCES client.cpp DEPENDS chat_parts)

# A library of its own, for the tests.
add_library(chat_verdict STATIC harness/verdict.cpp)
target_link_libraries(chat_verdict PUBLIC chat_parts)
synod_compile_options(chat_verdict)

synod_add_executable(synod-chat-harness
  SOURCES harness/clients.cpp harness/json.cpp harness/main.cpp harness/ports.cpp harness/process.cpp
          harness/run.cpp harness/servers.cpp
  DEPENDS chat_verdict nlohmann_json::nlohmann_json)
