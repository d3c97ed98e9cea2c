# The real disk: a target of its own, so that the journal's command and tests need no Asio.
synod_add_library(posix
  DEPENDS synod::node Threads::Threads)
