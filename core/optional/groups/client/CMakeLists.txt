synod_add_library(groups_client
  DEPENDS synod::groups synod::client
  PRIVATE_DEPENDS absl::cord absl::function_ref absl::strings)
