add_subdirectory(values)

synod_add_library(protocol
  DEPENDS synod::protocol_values)
# One unit, so that the compiler can inline the parts into each other.
set_target_properties(synod_protocol PROPERTIES UNITY_BUILD_BATCH_SIZE 0)
