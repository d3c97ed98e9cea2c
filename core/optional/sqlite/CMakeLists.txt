if(SYNOD_SQLITE)
  file(GLOB sources CONFIGURE_DEPENDS *.cpp checks/*.cpp entry/*.cpp)
  synod_add_library(sqlite SOURCES ${sources}
                    DEPENDS synod::base absl::statusor absl::function_ref cereal::cereal
                    PRIVATE_DEPENDS synod::checksum SQLite::SQLite3 Threads::Threads absl::cleanup absl::strings)
endif()
