add_subdirectory(disk)

file(GLOB sources CONFIGURE_DEPENDS *.cpp check/*.cpp checkers/*.cpp database/*.cpp faults/*.cpp feed/*.cpp
     gray/*.cpp ledger/*.cpp minimize/*.cpp timeline/*.cpp)
synod_add_library(simulation
  SOURCES ${sources}
  DEPENDS
    synod::requests
    synod::disk
    synod::node
    synod::simulated_disk
    synod::state
    synod::wire
    synod::journal
    synod::follow)

add_subdirectory(diagram)

# A state with one of these components needs its library, also in a program that only simulates.
foreach(decoration leases membership window)
  if(TARGET synod_${decoration})
    target_link_libraries(synod_simulation INTERFACE synod::${decoration})
  endif()
endforeach()
