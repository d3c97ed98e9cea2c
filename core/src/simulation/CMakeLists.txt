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
