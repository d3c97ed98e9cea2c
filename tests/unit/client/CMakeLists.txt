synod_add_test(client_requests_test LABEL unit
  SOURCES client_life_test.cpp client_nodes_test.cpp client_order_test.cpp client_port_test.cpp client_requests_test.cpp
          client_queries_test.cpp client_service_test.cpp client_versions_test.cpp client_sessions_test.cpp link_output_test.cpp
          client_waiting_test.cpp client_link_test.cpp client_keys_test.cpp answer_room_test.cpp
  DEPENDS synod::client)
