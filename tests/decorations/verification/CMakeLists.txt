if(NOT TARGET synod::verification)
  return()
endif()

synod_add_test(verification_test LABEL decorations
  SOURCES scenarios_test.cpp verdicts_test.cpp
  DEPENDS synod::simulation synod::state synod::verification)
# A build of decorations_test makes all tests of the decorations.
add_dependencies(decorations_test verification_test)
