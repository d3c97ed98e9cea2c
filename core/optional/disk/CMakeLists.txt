# States on disk. It has no threads: the host and the simulator provide its lanes.
synod_add_library(disk
  DEPENDS synod::node synod::state absl::any_invocable absl::function_ref absl::status absl::statusor)
