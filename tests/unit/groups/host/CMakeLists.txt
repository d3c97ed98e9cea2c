if(TARGET synod::delegation)
  synod_add_test(groups_host_test LABEL unit
    SOURCES heap_hints_test.cpp host_test.cpp host_parts_test.cpp log_thinner_test.cpp server_test.cpp
    DEPENDS synod::groups_serve synod::simulated_disk synod::checksum synod::delegation)
  if(TARGET synod::groups_config)
    target_sources(groups_host_test PRIVATE server_config_test.cpp)
    target_link_libraries(groups_host_test PRIVATE synod::groups_config)
  endif()
  if(TARGET synod::sqlite)
    target_sources(groups_host_test PRIVATE on_disk_test.cpp)
    target_link_libraries(groups_host_test PRIVATE synod::sqlite)
  endif()
endif()
