# A client reaches any member of a group, so the nodes need delegation.
if(NOT TARGET synod::groups_config OR NOT TARGET synod::delegation OR NOT TARGET synod::verification)
  return()
endif()

synod_add_executable(synod-shards-server SOURCES server.cpp
  DEPENDS synod::groups_config synod::verification $<TARGET_NAME_IF_EXISTS:synod::http>)
synod_add_executable(synod-shards-client SOURCES client.cpp
  DEPENDS synod::groups_client synod::settings $<TARGET_NAME_IF_EXISTS:synod::tls> absl::strings)

# What the script `run` needs.
add_custom_target(synod-shards DEPENDS synod-shards-server synod-shards-client $<TARGET_NAME_IF_EXISTS:synod-command>)
