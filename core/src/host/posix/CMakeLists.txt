# The real disk: a target of its own, so that the journal's command and tests need no Asio.
synod_add_library(posix
  DEPENDS synod::node Threads::Threads)
if(SYNOD_IO_URING)
  target_link_libraries(synod_posix PRIVATE Uring::uring)
  target_compile_definitions(synod_posix PRIVATE SYNOD_USES_URING)
endif()
