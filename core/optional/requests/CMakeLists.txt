# Without I/O, so that the simulator plays it as well.
synod_add_library(requests
  DEPENDS synod::node
  PRIVATE_DEPENDS synod::checksum)
