synod_add_library(client
  DEPENDS synod::requests synod::host
  PRIVATE_DEPENDS synod::checksum absl::strings absl::time)
