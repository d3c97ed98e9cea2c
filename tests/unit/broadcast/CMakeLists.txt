if(TARGET broadcast_parts)
  synod_add_test(broadcast_unit_test LABEL unit PREFIX broadcast. SOURCES reception_test.cpp sequence_test.cpp
                 DEPENDS broadcast_parts synod::simulation)
endif()
