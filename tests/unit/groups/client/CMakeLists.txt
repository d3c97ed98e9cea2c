if(TARGET synod::delegation)
  synod_add_test(groups_client_test LABEL unit
    SOURCES group_client_test.cpp group_lane_test.cpp group_moves_test.cpp group_port_test.cpp group_waiting_test.cpp
      routes_test.cpp
    DEPENDS synod::groups_client synod::recommended synod::delegation)
  if(TARGET synod::tls)
    target_sources(groups_client_test PRIVATE group_users_test.cpp)
    target_link_libraries(groups_client_test PRIVATE synod::tls)
  endif()
endif()
