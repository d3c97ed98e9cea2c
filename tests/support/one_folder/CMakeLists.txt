# The test program for one `folder` of the protocol, from those of `sources` that lie in it.
list(FILTER sources INCLUDE REGEX "/${folder}/[^/]+$")
synod_add_test(synod_unit_protocol_${folder} LABEL unit
  SOURCES ${sources} ${PROJECT_SOURCE_DIR}/tests/unit/protocol/support.cpp
  DEPENDS synod::protocol absl::function_ref)
