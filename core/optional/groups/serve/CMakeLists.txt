synod_add_library(groups_serve
  SOURCES host_server.cpp
  DEPENDS synod::serve synod::groups_client synod::groups_admin)

if(TARGET synod::config)
  synod_add_library(groups_config
    SOURCES host_config.cpp
    DEPENDS synod::groups_serve synod::config $<TARGET_NAME_IF_EXISTS:synod::groups_monitor>)
endif()
