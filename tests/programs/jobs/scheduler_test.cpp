// The state of examples/jobs, in a cluster without sockets or files.
#include "jobs/scheduler.hpp"

#include <gtest/gtest.h>
#include <synod/in_process_cluster.hpp>

TEST(Scheduler, AJobOutlivesItsLeader) {
  synod::InProcessCluster<jobs::Scheduler> cluster;
  ASSERT_TRUE(cluster.append(jobs::Submit{"paint"}).ok());
  cluster.stop(cluster.leader());
  EXPECT_EQ(cluster.append(jobs::Claim{30}).value().value().text, "paint");
}
