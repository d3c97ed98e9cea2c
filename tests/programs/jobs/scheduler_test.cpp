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

TEST(Scheduler, OnlyItsWorkerFinishesAJobAndOnlyTheServerDeliversIt) {
  synod::InProcessCluster<jobs::Scheduler> cluster;
  const auto as = [&cluster](const std::string& user, const jobs::Scheduler::Entry& entry) {
    const auto caller = std::make_shared<synod::Caller>(synod::Caller::client(user));
    return cluster.node(2).async_append(entry, {.caller = caller}, asio::use_future).get().value();
  };
  ASSERT_TRUE(as("ann", jobs::Submit{"paint"}).has_value());
  const jobs::Job job = as("bob", jobs::Claim{600}).value();
  EXPECT_FALSE(as("ann", jobs::Finish{job}).has_value());
  EXPECT_TRUE(as("bob", jobs::Finish{job}).has_value());
  EXPECT_FALSE(as("bob", jobs::Delivered{job}).has_value());
  EXPECT_FALSE(as("", jobs::Delivered{job}).has_value());
  EXPECT_TRUE(cluster.append(jobs::Delivered{job}).value().has_value());
}
