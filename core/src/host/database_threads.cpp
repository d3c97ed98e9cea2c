#include "host/database_threads.hpp"

#include <string>
#include <thread>
#include <utility>
#include <vector>

#include <asio/executor_work_guard.hpp>
#include <asio/io_context.hpp>
#include <asio/post.hpp>
#include <asio/steady_timer.hpp>

#include <synod/detail/bound_handler.hpp>
#include <synod/log.hpp>

#include "host/posix/start_thread.hpp"

namespace synod {

// The queue and the threads of one lane. Asio's pool would throw at a lack of threads.
class DatabaseThreads::Crew {
 public:
  explicit Crew(std::size_t size) : size_(size) {}
  ~Crew() {
    jobs_.stop();
    for (std::thread& thread : threads_) thread.join();
  }
  Crew(const Crew&) = delete;
  Crew& operator=(const Crew&) = delete;

  // Returns whether a thread will take the job.
  [[nodiscard]] bool add(absl::AnyInvocable<void()> job) {
    asio::post(jobs_, std::move(job));
    while (threads_.size() < size_) {
      absl::StatusOr<std::thread> thread = posix::start_thread([this] { jobs_.run(); });
      if (!thread.ok()) return manage_without(thread.status());
      threads_.push_back(*std::move(thread));
    }
    return true;
  }

  // Runs the next job on the caller's thread, unless the lane has got a thread meanwhile.
  void stand_in() {
    if (threads_.empty()) jobs_.poll_one();
  }

 private:
  [[nodiscard]] bool manage_without(const absl::Status& lack) {
    if (!threads_.empty()) return true;
    if (std::exchange(has_warned_, true)) return false;
    write_log({.level = LogLevel::kWarning,
               .text = "the database works on the node's thread, which delays the node: " +
                       std::string(lack.message()),
               .fields = {{"event", "no_thread"}}});
    return false;
  }

  std::size_t size_;
  bool has_warned_ = false;
  asio::io_context jobs_;  // It has no timer and no socket, so it needs no descriptor.
  asio::executor_work_guard<asio::io_context::executor_type> at_work_{jobs_.get_executor()};
  std::vector<std::thread> threads_;
};

DatabaseThreads::DatabaseThreads(asio::any_io_executor strand, std::size_t readers)
    : strand_(std::move(strand)), readers_(readers) {}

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
  if (crew == nullptr) crew = std::make_unique<Crew>(lane == Lane::kRead ? readers_ : 1);
  if (!crew->add(std::move(work))) answer([&crew] { crew->stand_in(); });
}

}  // namespace synod
