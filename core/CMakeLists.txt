# The node, and the migration of its old files. Each floor is a target, and may use only the floors before it.
foreach(floor base protocol node wire journal state host old_data)
  add_subdirectory(src/${floor})
endforeach()
