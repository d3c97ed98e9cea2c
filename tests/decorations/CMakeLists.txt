set(decorations synod::track_leadership synod::delegation synod::heartbeats synod::catch_up)
foreach(decoration ${decorations})
  if(NOT TARGET ${decoration})
    return()
  endif()
endforeach()

if(NOT TARGET synod_test_support)
  add_subdirectory(${PROJECT_SOURCE_DIR}/tests/support ${PROJECT_BINARY_DIR}/tests/support)
endif()

# Each decoration alone, over a node that is not there; and all of them, in whole clusters.
synod_add_test(decorations_test LABEL decorations
  SOURCES
    catch_up_test.cpp
    cluster_test.cpp
    delegation_test.cpp
    heartbeats_test.cpp
    track_leadership_test.cpp
  DEPENDS synod_test_support synod::simulation ${decorations})
