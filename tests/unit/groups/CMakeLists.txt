if(NOT TARGET synod::groups)
  return()
endif()

# One program for each folder: groups_journal_test, …
file(GLOB journal_sources CONFIGURE_DEPENDS *.cpp journal/*.cpp)
file(GLOB network_sources CONFIGURE_DEPENDS network/*.cpp)
file(GLOB host_sources CONFIGURE_DEPENDS host/*.cpp)
foreach(part journal network host)
  list(FILTER ${part}_sources EXCLUDE REGEX "_fuzz.cpp$")
  if(${part}_sources)
    synod_add_test(groups_${part}_test LABEL unit SOURCES ${${part}_sources}
      DEPENDS synod::groups synod::simulated_disk synod::checksum)
  endif()
endforeach()
