# What every node needs, its client and its simulator. Each floor is a target, and may use only the floors before it.
foreach(floor base protocol node wire requests journal state disk host client simulation old_data)
  add_subdirectory(src/${floor})
endforeach()
