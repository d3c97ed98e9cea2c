synod_add_test(base_test
  LABEL unit
  SOURCES block_pool_test.cpp bytes_test.cpp check_test.cpp cluster_test.cpp describe_test.cpp
          earliest_test.cpp fifo_test.cpp hash_test.cpp lifetime_test.cpp outcome_sums_test.cpp
          prng_test.cpp probe_test.cpp text_test.cpp thread_buffers_test.cpp types_test.cpp
          values_test.cpp
  DEPENDS synod::protocol_values synod_mutants absl::config)
