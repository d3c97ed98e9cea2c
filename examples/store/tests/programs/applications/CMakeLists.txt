# Locks and job queues, unchanged, against a cluster of the store. `.ci/run applications` runs the case Others.
synod_add_integration_tests(store_applications_test
  CASES Failover Discovery Backlog WholeBacklog SLOW Failover HEAVY WholeBacklog
  ENVIRONMENT SYNOD_STORE=$<TARGET_FILE:synod-store>)
synod_add_integration_tests(store_sentinel_test
  CASES Moves Unreachable SLOW Moves
  ENVIRONMENT SYNOD_STORE=$<TARGET_FILE:synod-store>)
