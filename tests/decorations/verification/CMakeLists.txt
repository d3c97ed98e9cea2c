if(NOT TARGET synod::verification OR NOT TARGET synod::state)
  return()
endif()

if(NOT TARGET synod_test_support)
  add_subdirectory(${PROJECT_SOURCE_DIR}/tests/support ${PROJECT_BINARY_DIR}/tests/support)
endif()

synod_add_test(verification_test LABEL decorations
  SOURCES scenarios_test.cpp verdicts_test.cpp
  DEPENDS synod_test_support synod::state synod::verification)
