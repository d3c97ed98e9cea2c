if(NOT TARGET synod::ensure_leadership)
  return()
endif()

synod_add_test(ensure_leadership_test LABEL decorations
  SOURCES ../ensure_leadership_test.cpp lead_rule_test.cpp link_gauge_test.cpp
  DEPENDS synod::simulation synod::ensure_leadership)
target_include_directories(ensure_leadership_test PRIVATE ${PROJECT_SOURCE_DIR}/decorations/ensure_leadership/src)
# A build of decorations_test makes all tests of the decorations.
add_dependencies(decorations_test ensure_leadership_test)
