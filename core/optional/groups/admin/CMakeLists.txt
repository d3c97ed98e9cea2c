synod_add_library(groups_admin
  DEPENDS synod::groups synod::client
  PRIVATE_DEPENDS absl::strings)
