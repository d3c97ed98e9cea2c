synod_add_test(printing_test LABEL unit SOURCES values_test.cpp DEPENDS synod::host synod::simulation)
get_property(left_out GLOBAL PROPERTY SYNOD_DECORATIONS_LEFT_OUT)
if(NOT left_out AND TARGET synod::groups AND TARGET synod::monitor AND TARGET synod::settings AND TARGET synod::sqlite)
  target_sources(printing_test PRIVATE optional_values_test.cpp)
  target_link_libraries(printing_test PRIVATE synod::groups synod::monitor synod::settings synod::sqlite)
  synod_link_decorations(printing_test)
endif()

# A program of its own, because its operators replace the library's.
synod_add_test(own_operators_test LABEL unit SOURCES own_operators_test.cpp DEPENDS synod::simulation)
