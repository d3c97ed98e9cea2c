synod_add_library(follow
  DEPENDS synod::node synod::state
  PRIVATE_DEPENDS synod::journal synod::checksum absl::strings)
