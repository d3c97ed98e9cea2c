# The POSIX file system is a target of its own, so that the journal's commands need no Asio.
add_subdirectory(posix)

file(GLOB sources CONFIGURE_DEPENDS *.cpp log/*.cpp shared/*.cpp tcp/*.cpp multicast/*.cpp watch/*.cpp
                                    work/*.cpp)
synod_add_library(host
  SOURCES ${sources}
  DEPENDS synod::node synod::wire synod::posix synod::journal synod::state synod::disk
          Asio::asio absl::any_invocable absl::status absl::statusor
  PRIVATE_DEPENDS synod::checksum absl::strings absl::time)
# Asio finds aligned_alloc only in files that include a standard header before it. All files have to agree: one
# frees what another one allocated.
target_compile_definitions(synod_host PUBLIC ASIO_HAS_STD_ALIGNED_ALLOC=1)
