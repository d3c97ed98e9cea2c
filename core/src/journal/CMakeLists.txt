synod_add_library(journal
  DEPENDS synod::node
  PRIVATE_DEPENDS synod::wire synod::checksum absl::status absl::statusor)
