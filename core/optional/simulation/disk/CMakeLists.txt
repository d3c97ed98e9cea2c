# The simulated disk alone, for tests of the journal.
synod_add_library(simulated_disk
  DEPENDS synod::node)
