synod_add_test(follow_test LABEL unit
  SOURCES catch_up_test.cpp feed_test.cpp log_replay_test.cpp ../node/small_world.cpp
  DEPENDS synod::follow synod::journal synod::simulated_disk)
