if(SYNOD_SQLITE)
  synod_add_library(sqlite DEPENDS synod::base absl::statusor absl::function_ref
                    PRIVATE_DEPENDS SQLite::SQLite3 Threads::Threads absl::cleanup absl::strings)
endif()
