add_subdirectory(migrate)
