file(GLOB sources CONFIGURE_DEPENDS *.cpp shared/*.cpp appends/*.cpp storage/*.cpp)
synod_add_library(node
  SOURCES ${sources}
  DEPENDS
    synod::protocol
    absl::any_invocable
    absl::status
    absl::statusor
  PRIVATE_DEPENDS
    absl::cord
    absl::function_ref
    absl::inlined_vector
    absl::time)
