#include "node/storage/write_queue.hpp"

#include <gtest/gtest.h>

namespace synod {
namespace {

Outgoing note(const std::string& name) { return {{NodeId(2)}, protocol::Note{name, {}}}; }

std::string name_of(const Outgoing& outgoing) {
  return std::get<protocol::Note>(outgoing.message).name;
}

Record promise(std::uint64_t counter) {
  return PromiseRecord{{counter, NodeId(1), Incarnation(1)}};
}

class WriteQueueTest : public ::testing::Test {
 protected:
  void gather(protocol::Output output) { queue_.gather(output, leaving_); }
  // An output with one record and one message that waits for it.
  void gather_vote(std::uint64_t sequence) {
    protocol::Output output;
    output.records.push_back(promise(sequence));
    output.sequence = sequence;
    output.after_records.push_back(note("vote " + std::to_string(sequence)));
    gather(std::move(output));
  }

  WriteQueue queue_{1000};
  std::vector<Outgoing> leaving_;
  const Timestamp now_{1};
};

TEST_F(WriteQueueTest, HoldsAVoteUntilItsRecordIsDurable) {
  gather_vote(1);
  EXPECT_TRUE(leaving_.empty());
  ASSERT_NE(queue_.begin(now_), nullptr);
  EXPECT_TRUE(leaving_.empty());
  queue_.written(leaving_);
  ASSERT_EQ(leaving_.size(), 1u);
  EXPECT_EQ(name_of(leaving_[0]), "vote 1");
  EXPECT_TRUE(queue_.idle());
}

TEST_F(WriteQueueTest, KeepsTheBufferOfALargeBatchOnlyWhileItIsNeeded) {
  const auto capacity_for = [this](std::size_t records) {
    protocol::Output output;
    output.records.assign(records, promise(1));
    gather(std::move(output));
    const std::size_t capacity = queue_.begin(now_)->batch.records.capacity();
    queue_.written(leaving_);
    return capacity;
  };
  const std::size_t large = capacity_for(1000);
  EXPECT_EQ(capacity_for(200), large);
  EXPECT_EQ(capacity_for(1), large);
  EXPECT_LT(capacity_for(1), 16u);
}

protocol::Output learned(std::uint64_t round) {
  protocol::Output output;
  output.lazy_records.push_back(CommittedRecord{{RoundNum(round), {}, {}}});
  output.lazy_records.push_back(CommitMarkRecord{RoundNum(round)});
  output.sequence = round;
  output.write_lazy_by = Timestamp(0);
  return output;
}

protocol::Output checkpoint(std::uint64_t round) {
  protocol::Output output;
  output.records.push_back(promise(1));
  output.sequence = round + 1;
  output.checkpoint = true;
  output.checkpoint_round = RoundNum(round);
  return output;
}

TEST_F(WriteQueueTest, LearnedEntriesGiveWayToACheckpointOnceItsSnapshotIsSaved) {
  gather(learned(1));
  ASSERT_NE(queue_.begin(now_), nullptr);
  gather(learned(2));
  gather(checkpoint(2));
  queue_.prepare_retry(RoundNum(1));
  EXPECT_EQ(queue_.in_flight()->sequence, 1u);
  queue_.prepare_retry(RoundNum(2));
  EXPECT_TRUE(queue_.in_flight()->batch.checkpoint);
  queue_.written(leaving_);
  EXPECT_TRUE(queue_.idle());
  EXPECT_EQ(queue_.bytes(), 0u);
}

TEST_F(WriteQueueTest, AVoteStaysButOnlyTheCheckpointSaysThatAllIsDurable) {
  gather(learned(1));
  gather_vote(2);
  gather(checkpoint(2));
  queue_.drop_replaced(RoundNum(2));
  const auto vote = queue_.begin(now_);
  EXPECT_EQ(vote->batch.records, std::vector{promise(2)});
  EXPECT_EQ(vote->sequence, 0u);
  EXPECT_TRUE(leaving_.empty());
  queue_.written(leaving_);
  EXPECT_EQ(leaving_.size(), 1u);
  EXPECT_EQ(queue_.begin(now_)->sequence, 3u);
}

TEST_F(WriteQueueTest, ABatchWithoutADeadlineHoldsUpNoLaterOne) {
  WriteQueue queue(std::uint64_t{1} << 30);
  protocol::Output patient = learned(1);
  // It fills its batch, so the next output begins another.
  patient.lazy_records.push_back(CommittedRecord{
      {RoundNum(2),
       {},
       {{}, EntryKind::kState, false, 0, 0, Payload::copy_of(std::string(5 << 20, 'x'))}}});
  patient.write_lazy_by = Timestamp::max();
  queue.gather(patient, leaving_);
  EXPECT_EQ(queue.begin(now_), nullptr);
  protocol::Output due = learned(3);
  queue.gather(due, leaving_);
  ASSERT_NE(queue.begin(now_), nullptr);
  queue.written(leaving_);
  ASSERT_NE(queue.begin(now_), nullptr);
  EXPECT_EQ(queue.in_flight()->sequence, 3u);
}

TEST_F(WriteQueueTest, ASmallRecordCountsWithItsSizeInMemory) {
  gather(learned(1));
  EXPECT_GE(queue_.bytes(), 2 * sizeof(Record));
}

TEST_F(WriteQueueTest, GathersWhatComesDuringAWriteIntoTheNext) {
  gather_vote(1);
  const auto first = queue_.begin(now_);
  gather_vote(2);
  gather_vote(3);
  EXPECT_EQ(queue_.begin(now_), nullptr);
  EXPECT_EQ(first->batch.records.size(), 1u);
  queue_.written(leaving_);
  EXPECT_EQ(leaving_.size(), 1u);
  const auto second = queue_.begin(now_);
  ASSERT_NE(second, nullptr);
  EXPECT_EQ(second->batch.records.size(), 2u);
  EXPECT_EQ(second->sequence, 3u);
  queue_.written(leaving_);
  EXPECT_EQ(leaving_.size(), 3u);
}

// A disk that was full needs space for one batch to go on, not for all that was missed.
TEST_F(WriteQueueTest, ABatchIsBounded) {
  constexpr std::size_t kEntryBytes = 1u << 20;
  for (std::uint64_t sequence = 1; sequence <= 20; ++sequence) {
    protocol::Output output;
    Entry entry;
    entry.payload = Payload::copy_of(std::string(kEntryBytes, 'x'));
    output.records.push_back(AcceptedRecord{{RoundNum(sequence), {}, std::move(entry)}});
    output.sequence = sequence;
    gather(std::move(output));
  }
  EXPECT_GE(queue_.bytes(), 20 * kEntryBytes);
  std::size_t records = 0;
  while (const auto batch = queue_.begin(now_)) {
    EXPECT_LE(batch->bytes, 6 * kEntryBytes);
    records += batch->batch.records.size();
    queue_.written(leaving_);
  }
  EXPECT_EQ(records, 20u);
  EXPECT_EQ(queue_.bytes(), 0u);
}

TEST_F(WriteQueueTest, AnAnswerWithoutARecordWaitsForEveryEarlierOne) {
  gather_vote(1);
  protocol::Output repeated;
  repeated.sequence = 1;
  repeated.after_records.push_back(note("again"));
  gather(std::move(repeated));
  EXPECT_TRUE(leaving_.empty());
  static_cast<void>(queue_.begin(now_));
  queue_.written(leaving_);
  ASSERT_EQ(leaving_.size(), 2u);
  EXPECT_EQ(name_of(leaving_[1]), "again");

  protocol::Output later;
  later.after_records.push_back(note("at once"));
  gather(std::move(later));
  EXPECT_EQ(leaving_.size(), 3u);
}

TEST_F(WriteQueueTest, LazyRecordsWaitForTheirTimeOrForCompany) {
  protocol::Output lazy;
  lazy.lazy_records.push_back(CommitMarkRecord{RoundNum(1)});
  lazy.sequence = 1;
  lazy.write_lazy_by = Timestamp(50);
  gather(std::move(lazy));
  EXPECT_EQ(queue_.begin(now_), nullptr);
  EXPECT_EQ(queue_.deadline(), Timestamp(50));
  gather_vote(2);
  const auto batch = queue_.begin(now_);
  ASSERT_NE(batch, nullptr);
  ASSERT_EQ(batch->batch.records.size(), 2u);
  EXPECT_TRUE(std::holds_alternative<CommitMarkRecord>(batch->batch.records[0]));
}

TEST_F(WriteQueueTest, LazyRecordsAloneAreWrittenWhenDue) {
  protocol::Output lazy;
  lazy.lazy_records.push_back(CommitMarkRecord{RoundNum(1)});
  lazy.write_lazy_by = Timestamp(50);
  gather(std::move(lazy));
  EXPECT_EQ(queue_.begin(Timestamp(49)), nullptr);
  EXPECT_NE(queue_.begin(Timestamp(50)), nullptr);
}

TEST_F(WriteQueueTest, LazyRecordsPastTheByteBoundAreWrittenAtOnce) {
  protocol::Output lazy;
  Entry entry;
  entry.payload = Payload::copy_of(std::string(2000, 'x'));
  lazy.lazy_records.push_back(CommittedRecord{{RoundNum(1), {}, entry}});
  gather(std::move(lazy));
  EXPECT_NE(queue_.begin(now_), nullptr);
}

TEST_F(WriteQueueTest, AMessageThatWaitsCausesTheWriteOfLazyRecords) {
  protocol::Output lazy;
  lazy.lazy_records.push_back(CommitMarkRecord{RoundNum(1)});
  lazy.after_records.push_back(note("waits"));
  gather(std::move(lazy));
  EXPECT_TRUE(leaving_.empty());
  EXPECT_NE(queue_.begin(now_), nullptr);
}

TEST_F(WriteQueueTest, ACheckpointIsABatchOfItsOwnInItsPlace) {
  gather_vote(1);
  protocol::Output checkpoint;
  checkpoint.records.push_back(promise(1));
  checkpoint.sequence = 2;
  checkpoint.checkpoint = true;
  checkpoint.checkpoint_round = RoundNum(7);
  gather(std::move(checkpoint));
  gather_vote(3);

  EXPECT_FALSE(queue_.begin(now_)->batch.checkpoint);
  queue_.written(leaving_);
  const auto second = queue_.begin(now_);
  EXPECT_TRUE(second->batch.checkpoint);
  EXPECT_EQ(second->batch.checkpoint_round, RoundNum(7));
  EXPECT_EQ(second->batch.records.size(), 1u);
  EXPECT_EQ(second->sequence, 2u);
  queue_.written(leaving_);
  EXPECT_EQ(leaving_.size(), 1u);
  EXPECT_FALSE(queue_.begin(now_)->batch.checkpoint);
  queue_.written(leaving_);
  EXPECT_EQ(leaving_.size(), 2u);
}

TEST_F(WriteQueueTest, DoesNotReuseABatchThatAStorageStillHolds) {
  gather_vote(1);
  const auto held = queue_.begin(now_);
  queue_.written(leaving_);
  gather_vote(2);
  const auto next = queue_.begin(now_);
  EXPECT_NE(held, next);
  EXPECT_EQ(held->sequence, 1u);
}

}  // namespace
}  // namespace synod
