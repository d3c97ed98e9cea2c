#include "host/database_threads.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <string>
#include <utility>

#include <asio/steady_timer.hpp>

#include <synod/detail/bound_handler.hpp>
#include <synod/log.hpp>

namespace synod {

// The queue of one lane. It has `size` turns in its pool at most, and each runs one job. So a lane
// that hangs keeps only so many threads, and a busy one lets the others take turns.
class DatabaseThreads::Crew {
 public:
  Crew(std::size_t size, std::shared_ptr<JobPool> pool) : size_(size), pool_(std::move(pool)) {
    if (pool_ == nullptr) pool_ = std::make_shared<JobPool>(JobPool::Size{size, size});
  }
  ~Crew() {
    std::unique_lock lock(queue_->mutex);
    const auto dropped = std::exchange(queue_->jobs, {});
    queue_->job_ended.wait(lock, [this] { return queue_->running == 0; });
    lock.unlock();
  }
  Crew(const Crew&) = delete;
  Crew& operator=(const Crew&) = delete;

  // Returns whether a thread will take the job.
  [[nodiscard]] bool add(absl::AnyInvocable<void()> job) {
    std::unique_lock lock(queue_->mutex);
    queue_->jobs.push_back(std::move(job));
    if (queue_->turns < size_) {
      ++queue_->turns;
      add_turn(*pool_, queue_);
    }
    lock.unlock();
    const absl::Status lack = pool_->staff();
    if (lack.ok() || std::exchange(has_warned_, true)) return lack.ok();
    write_log({.level = LogLevel::kWarning,
               .text = "the database works on the node's thread, which delays the node: " +
                       std::string(lack.message()),
               .fields = {{"event", "no_thread"}}});
    return false;
  }

  // Runs the next job on the caller's thread, unless the pool has got a thread meanwhile.
  void stand_in() {
    if (pool_->staff().ok()) return;
    std::unique_lock lock(queue_->mutex);
    if (queue_->running == 0) run_next(*queue_, lock);
  }

 private:
  // A turn may outlive its crew. It then finds no job.
  struct Queue {
    std::mutex mutex;
    std::condition_variable job_ended;
    std::deque<absl::AnyInvocable<void()>> jobs;
    std::size_t turns = 0;
    std::size_t running = 0;
  };

  static void add_turn(JobPool& pool, std::shared_ptr<Queue> queue) {
    pool.add([&pool, queue = std::move(queue)] {
      std::unique_lock lock(queue->mutex);
      run_next(*queue, lock);
      if (!queue->jobs.empty()) return add_turn(pool, queue);
      --queue->turns;
    });
  }

  static void run_next(Queue& queue, std::unique_lock<std::mutex>& lock) {
    if (queue.jobs.empty()) return;
    absl::AnyInvocable<void()> job = std::move(queue.jobs.front());
    queue.jobs.pop_front();
    ++queue.running;
    lock.unlock();
    std::exchange(job, nullptr)();
    lock.lock();
    --queue.running;
    queue.job_ended.notify_all();
  }

  std::size_t size_;
  std::shared_ptr<JobPool> pool_;
  std::shared_ptr<Queue> queue_ = std::make_shared<Queue>();
  bool has_warned_ = false;
};

DatabaseThreads::DatabaseThreads(asio::any_io_executor strand, std::size_t readers,
                                 std::shared_ptr<JobPool> shared)
    : strand_(std::move(strand)), readers_(readers), shared_(std::move(shared)) {}

DatabaseThreads::~DatabaseThreads() = default;

void DatabaseThreads::run(Lane lane, Duration delay, absl::AnyInvocable<void()> job,
                          absl::AnyInvocable<void()> done) {
  absl::AnyInvocable<void()> work = [job = std::move(job), finish = keep(std::move(done)),
                                     strand = kept_at_work(strand_)]() mutable {
    std::exchange(job, nullptr)();
    post_to(strand, std::move(finish));
  };
  if (delay == Duration::zero()) return begin(lane, std::move(work));
  auto timer = std::make_unique<asio::steady_timer>(strand_, delay);
  asio::steady_timer& waiting = *timer;
  auto go_on = keep([this, lane, timer = std::move(timer), work = std::move(work)]() mutable {
    begin(lane, std::move(work));
  });
  waiting.async_wait([go_on = std::move(go_on)](const asio::error_code&) mutable { go_on(); });
}

void DatabaseThreads::answer(absl::AnyInvocable<void()> done) {
  post_to(strand_, keep(std::move(done)));
}

void DatabaseThreads::halt() {
  for (std::unique_ptr<Crew>& crew : crews_) crew.reset();
  pending_.reset();
}

absl::AnyInvocable<void()> DatabaseThreads::keep(absl::AnyInvocable<void()> done) {
  pending_->emplace(++last_number_, std::move(done));
  return [weak = std::weak_ptr(pending_), number = last_number_] {
    if (const auto pending = weak.lock()) pending->extract(number).mapped()();
  };
}

void DatabaseThreads::begin(Lane lane, absl::AnyInvocable<void()> work) {
  std::unique_ptr<Crew>& crew = crews_.at(static_cast<std::size_t>(lane));
  if (crew == nullptr) crew = std::make_unique<Crew>(lane == Lane::kRead ? readers_ : 1, shared_);
  if (!crew->add(std::move(work))) answer([&crew] { crew->stand_in(); });
}

}  // namespace synod
