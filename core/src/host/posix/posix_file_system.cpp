#include <synod/posix_file_system.hpp>

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <utility>
#include <vector>

#include "host/posix/blocked_signals.hpp"
#include "host/posix/posix_operations.hpp"
#include "host/posix/side_thread.hpp"

namespace synod {

// One queue and one disk thread. Each operation runs on that thread and returns a completion for
// the node's thread.
class PosixFileSystem::Implementation {
 public:
  using Completion = absl::AnyInvocable<void()>;
  using Operation = absl::AnyInvocable<Completion(posix::Directory&)>;

  Implementation(std::string directory, Post post)
      : directory_(std::move(directory)), post_(std::move(post)) {
    const posix::BlockedSignals blocked;
    thread_ = std::thread([this] { run(); });
  }

  ~Implementation() {
    side_.reset();
    alive_.reset();
    {
      const std::lock_guard guard(mutex_);
      stopping_ = true;
    }
    wake_.notify_one();
    thread_.join();
  }

  void add(Operation operation) {
    bool was_empty = false;
    {
      const std::lock_guard guard(mutex_);
      was_empty = queue_.empty();
      queue_.push_back(std::move(operation));
    }
    if (was_empty) wake_.notify_one();
  }

  // Queues `work`. Its result goes to `done` on the node's thread, but only if the file system
  // still exists, because `done` may use it again.
  template <class Done, class Work>
  void run_on_disk(Done done, Work work) {
    add([done = std::move(done), work = std::move(work),
         alive = std::weak_ptr<bool>(alive_)](posix::Directory& directory) mutable -> Completion {
      return
          [done = std::move(done), result = work(directory), alive = std::move(alive)]() mutable {
            if (!alive.expired()) done(std::move(result));
          };
    });
  }

  // The disk thread opens the file and posts the result. Only the read takes place beside it, and
  // `done` stays on the node's thread, because the read may outlive all else.
  void read_uncached(const std::string& name, std::uint64_t offset, std::uint64_t size,
                     ReadDone done) {
    auto read = [this, path = directory_.path_of(name), offset, size,
                 done = std::move(done)](absl::StatusOr<posix::Descriptor> file) mutable {
      if (!file.ok()) return done(file.status());
      auto job = [this, path, offset, size,
                  file = *std::move(file)]() -> posix::SideThread::Report {
        return [this, bytes = posix::read_uncached(file, path, offset, size)]() mutable {
          report_read(std::move(bytes));
        };
      };
      if (side_->add(std::move(job))) return readers_.push_back(std::move(done));
      done(absl::ResourceExhaustedError("read " + path + ": no thread can be started"));
    };
    run_on_disk(std::move(read),
                [name](posix::Directory& directory) { return directory.open_apart(name); });
  }

  std::optional<std::uint64_t> space_left() {
    if (looks_ == 0) measure_space();
    return space_left_;
  }

  void measure_space() {
    ++looks_;
    const auto done = [this](std::optional<std::uint64_t> bytes) {
      space_left_ = bytes;
      --looks_;
    };
    run_on_disk(done, [](posix::Directory& directory) { return directory.space_left(); });
  }

 private:
  // On the side thread.
  void report_read(absl::StatusOr<Bytes> bytes) {
    const auto answer = [this](absl::StatusOr<Bytes> read) {
      ReadDone done = std::move(readers_.front());
      readers_.pop_front();
      done(std::move(read));
    };
    run_on_disk(answer,
                [bytes = std::move(bytes)](posix::Directory&) mutable { return std::move(bytes); });
  }

  void run() {
    std::vector<Operation> taken;
    while (take(taken)) {
      for (Operation& operation : taken) post_(operation(directory_));
      taken.clear();
    }
  }

  // Waits for work and takes all of it. Returns false once stopping with an empty queue.
  bool take(std::vector<Operation>& taken) {
    std::unique_lock guard(mutex_);
    wake_.wait(guard, [this] { return stopping_ || !queue_.empty(); });
    taken.swap(queue_);
    return !taken.empty();
  }

  posix::Directory directory_;               // Used by the thread alone, except path_of().
  Post post_;                                // Used by the thread alone.
  std::optional<std::uint64_t> space_left_;  // On the node's thread, like the next one.
  int looks_ = 0;                            // Measurements under way.
  std::mutex mutex_;
  std::condition_variable wake_;
  std::vector<Operation> queue_;  // Guarded by mutex_.
  bool stopping_ = false;         // Guarded by mutex_.
  std::shared_ptr<bool> alive_ = std::make_shared<bool>(true);
  std::deque<ReadDone> readers_;  // On the node's thread: of the reads that `side_` has.
  std::optional<posix::SideThread> side_{std::in_place};
  std::thread thread_;
};

PosixFileSystem::PosixFileSystem(std::string directory, Post post)
    : implementation_(std::make_unique<Implementation>(std::move(directory), std::move(post))) {}

PosixFileSystem::PosixFileSystem(std::string directory, Runtime& runtime)
    : PosixFileSystem(std::move(directory), [&runtime](absl::AnyInvocable<void()> work) {
        runtime.post(std::move(work));
      }) {}

PosixFileSystem::~PosixFileSystem() = default;

void PosixFileSystem::lock(Done done) {
  implementation_->run_on_disk(std::move(done),
                               [](posix::Directory& directory) { return directory.lock(); });
}

void PosixFileSystem::list(ListDone done) {
  implementation_->run_on_disk(std::move(done),
                               [](posix::Directory& directory) { return directory.list(); });
}

void PosixFileSystem::read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                                ReadDone done) {
  implementation_->run_on_disk(std::move(done), [name, offset, size](posix::Directory& directory) {
    return directory.read(name, offset, size);
  });
}

void PosixFileSystem::read_uncached(const std::string& name, std::uint64_t offset,
                                    std::uint64_t size, ReadDone done) {
  implementation_->read_uncached(name, offset, size, std::move(done));
}

void PosixFileSystem::create(const std::string& name, std::uint64_t size, Done done) {
  implementation_->run_on_disk(std::move(done), [name, size](posix::Directory& directory) {
    return directory.create(name, size);
  });
  implementation_->measure_space();
}

void PosixFileSystem::write(const std::string& name, std::uint64_t offset,
                            std::span<const std::byte> bytes, bool sync, Done done) {
  implementation_->run_on_disk(std::move(done),
                               [name, offset, bytes, sync](posix::Directory& directory) {
                                 return directory.write(name, offset, bytes, sync);
                               });
}

void PosixFileSystem::shrink(const std::string& name, std::uint64_t size, Done done) {
  implementation_->run_on_disk(std::move(done), [name, size](posix::Directory& directory) {
    return directory.shrink(name, size);
  });
}

void PosixFileSystem::rename(const std::string& from, const std::string& to, Done done) {
  implementation_->run_on_disk(std::move(done), [from, to](posix::Directory& directory) {
    return directory.rename(from, to);
  });
}

void PosixFileSystem::remove(const std::string& name, Done done) {
  implementation_->run_on_disk(
      std::move(done), [name](posix::Directory& directory) { return directory.remove(name); });
}

void PosixFileSystem::identify(const std::string& name, IdentifyDone done) {
  implementation_->run_on_disk(
      std::move(done), [name](posix::Directory& directory) { return directory.identify(name); });
}

std::optional<std::uint64_t> PosixFileSystem::space_left() { return implementation_->space_left(); }

}  // namespace synod
