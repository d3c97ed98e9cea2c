#include <synod/posix_file_system.hpp>

#include <sys/mman.h>

#include <algorithm>
#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <type_traits>
#include <utility>
#include <vector>

#include "host/posix/posix_operations.hpp"
#include "host/posix/short_slice.hpp"
#include "host/posix/side_thread.hpp"
#include "host/posix/start_thread.hpp"
#include "host/posix/write_ring.hpp"

namespace synod {

// One queue and one disk thread. Each operation runs on that thread and returns a completion for
// the node's thread. While that thread has nothing to do, the node's thread may use the directory,
// and submit a write to the ring. Later operations then wait for that write.
class PosixFileSystem::Implementation {
 public:
  using Completion = absl::AnyInvocable<void()>;
  using Operation = absl::AnyInvocable<Completion(posix::Directory&)>;

  struct SectorWrite {
    std::uint64_t offset = 0;
    std::span<const std::byte> bytes;
    Done done;
  };

  Implementation(std::string directory, Post post, PosixOptions options)
      : directory_(std::move(directory), options.fastest >= WritePath::kDirect),
        post_(std::move(post)),
        watch_(options.fastest == WritePath::kIoUring ? std::move(options.watch) : nullptr) {
    (void)start();  // Each operation tries again.
  }

  ~Implementation() {
    side_.reset();
    alive_.reset();
    if (in_ring_.has_value()) (void)leave_ring(ring_->wait());
    {
      const std::lock_guard guard(mutex_);
      stopping_ = true;
    }
    wake_.notify_one();
    if (thread_.joinable()) thread_.join();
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

  // The result of `work` goes to `done` on the node's thread, but only if the file system
  // still exists, because `done` may use it again.
  template <class Done, class Work>
  Operation operation_of(Done done, Work work) {
    return [done = std::move(done), work = std::move(work),
            alive = std::weak_ptr(alive_)](posix::Directory& directory) mutable -> Completion {
      return
          [done = std::move(done), result = work(directory), alive = std::move(alive)]() mutable {
            if (!alive.expired()) done(std::move(result));
          };
    };
  }

  template <class Done, class Work>
  void run_on_disk(Done done, Work work) {
    ++unanswered_;
    auto answer = [this, done = std::move(done)](auto result) mutable {
      --unanswered_;
      note_node_thread();
      done(std::move(result));
    };
    if (const absl::Status started = start(); !started.ok()) {
      const auto refuse = [started](posix::Directory& directory) {
        return refusal<std::invoke_result_t<Work&, posix::Directory&>>(started, directory);
      };
      return post_(operation_of(std::move(answer), refuse)(directory_));
    }
    Operation operation = operation_of(std::move(answer), std::move(work));
    in_ring_.has_value() ? behind_ring_.push_back(std::move(operation)) : add(std::move(operation));
  }

  void lock(Done done) {
    auto locked = [this, done = std::move(done)](Written result) mutable {
      status_.sector_bytes = result.sector_bytes;
      if (status_.path == WritePath::kUnknown) {
        if (result.is_direct && watch_ && !has_changed_threads_) ring_ = posix::WriteRing::open();
        status_.path = ring_ != nullptr ? WritePath::kIoUring : WritePath::kDirect;
      }
      done(note(std::move(result)));
    };
    run_on_disk(std::move(locked),
                [](posix::Directory& directory) { return Written(directory.lock(), directory); });
  }

  void write_sectors(const std::string& name, SectorWrite write) {
    note_node_thread();
    const bool may_submit = status_.path == WritePath::kIoUring && unanswered_ == 0 &&
                            !in_ring_.has_value() && write.bytes.size() <= kRingBytesMax;
    const std::optional<int> file = may_submit ? directory_.direct_descriptor(name) : std::nullopt;
    if (!file.has_value()) return write_on_thread(name, std::move(write));
    if (!ring_->submit(*file, write.offset, write.bytes)) {
      status_.path = WritePath::kDirect;
      return write_on_thread(name, std::move(write));
    }
    in_ring_ = std::move(write);
    ring_name_ = name;
    watch_ring();
  }

  void count(std::size_t bytes) { status_.bytes += bytes; }
  [[nodiscard]] const WriteStatus& status() const { return status_; }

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
  static constexpr std::size_t kRingBytesMax = 1u << 30;

  // The result of an operation, and how the directory writes since.
  struct Written {
    Written(absl::Status result, const posix::Directory& directory)
        : status(std::move(result)),
          is_direct(directory.writes_directly()),
          sector_bytes(directory.sector_bytes()) {}

    absl::Status status;
    bool is_direct;
    std::uint32_t sector_bytes;
  };

  absl::Status start() {
    if (thread_.joinable()) return absl::OkStatus();
    absl::StatusOr<std::thread> started = posix::start_thread([this] { run(); });
    if (started.ok()) thread_ = *std::move(started);
    return started.status();
  }

  // The result of an operation that has found no thread.
  template <class Result>
  static Result refusal(const absl::Status& cause, const posix::Directory& directory) {
    absl::Status status(cause.code(), directory.path_of("") + ": " + std::string(cause.message()));
    if constexpr (std::is_same_v<Result, Written>) {
      return Written(std::move(status), directory);
    } else if constexpr (std::is_constructible_v<Result, absl::Status>) {
      return status;
    } else {
      return {};
    }
  }

  // The kernel ends a ring's write on the thread that has submitted it, and only once that thread
  // has left any long system call. If the node has just this thread, it could not go on anyway. On
  // a pool it would wait for another handler, so there the disk thread writes.
  void note_node_thread() {
    const std::thread::id here = std::this_thread::get_id();
    const std::thread::id before = std::exchange(node_thread_, here);
    if (before == here || before == std::thread::id()) return;
    has_changed_threads_ = true;
    status_.path = std::min(status_.path, WritePath::kDirect);
  }

  absl::Status note(Written written) {
    if (!written.is_direct) status_.path = WritePath::kBuffered;
    return std::move(written.status);
  }

  void write_on_thread(const std::string& name, SectorWrite write) {
    auto written = [this, done = std::move(write.done)](Written result) mutable {
      done(note(std::move(result)));
    };
    run_on_disk(std::move(written),
                [name, offset = write.offset, bytes = write.bytes](posix::Directory& directory) {
                  return Written(directory.write_sectors(name, offset, bytes), directory);
                });
  }

  void watch_ring() {
    // With one pointer, the callback allocates nothing. The lock ends before the call, which may
    // destroy the file system.
    watch_(ring_->descriptor(), [alive = std::weak_ptr(alive_)] {
      Implementation* const self = alive.expired() ? nullptr : *alive.lock();
      if (self != nullptr) self->on_ring_ready();
    });
  }

  void on_ring_ready() {
    note_node_thread();
    const std::optional<int> result = ring_->take_result();
    if (!result.has_value()) return watch_ring();
    if (auto ended = leave_ring(*result)) ended->first(std::move(ended->second));
  }

  // Returns the write's answer, unless the thread has to write it again.
  std::optional<std::pair<Done, absl::Status>> leave_ring(int result) {
    SectorWrite write = *std::exchange(in_ring_, std::nullopt);
    const bool is_refused = result < 0 && posix::is_refusal(-result);
    const bool is_short = result >= 0 && static_cast<std::size_t>(result) < write.bytes.size();
    std::optional<std::pair<Done, absl::Status>> ended;
    if (is_refused) status_.path = WritePath::kDirect;
    if (is_refused || is_short) {
      write_on_thread(ring_name_, std::move(write));
    } else {
      ended.emplace(std::move(write.done), directory_.end_direct_write(std::max(-result, 0)));
    }
    for (Operation& operation : behind_ring_) add(std::move(operation));
    behind_ring_.clear();
    return ended;
  }

  // On the side thread.
  void report_read(absl::StatusOr<Bytes> bytes) {
    const auto answer = [this](absl::StatusOr<Bytes> read) {
      ReadDone done = std::move(readers_.front());
      readers_.pop_front();
      done(std::move(read));
    };
    add(operation_of(answer, [bytes = std::move(bytes)](posix::Directory&) mutable {
      return std::move(bytes);
    }));
  }

  void run() {
    const posix::ShortSlice short_slice;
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

  posix::Directory directory_;               // The thread's, unless `unanswered_` is 0.
  Post post_;                                // Used by the thread alone, once there is one.
  std::optional<std::uint64_t> space_left_;  // On the node's thread, like the next one.
  int looks_ = 0;                            // Measurements under way.
  std::mutex mutex_;
  std::condition_variable wake_;
  std::vector<Operation> queue_;  // Guarded by mutex_.
  bool stopping_ = false;         // Guarded by mutex_.
  std::shared_ptr<Implementation*> alive_ = std::make_shared<Implementation*>(this);
  std::deque<ReadDone> readers_;  // On the node's thread: of the reads that `side_` has.
  // These are the node's too.
  WriteStatus status_;
  int unanswered_ = 0;           // Operations whose completion has not run yet.
  std::thread::id node_thread_;  // On which the node was last seen.
  bool has_changed_threads_ = false;
  std::unique_ptr<posix::WriteRing> ring_;
  PosixOptions::Watch watch_;  // After the ring, so that it ends first.
  std::optional<SectorWrite> in_ring_;
  std::string ring_name_;  // The file of that write.
  std::vector<Operation> behind_ring_;
  std::optional<posix::SideThread> side_{std::in_place};
  std::thread thread_;
};

PosixFileSystem::PosixFileSystem(std::string directory, Post post, PosixOptions options)
    : implementation_(std::make_unique<Implementation>(std::move(directory), std::move(post),
                                                       std::move(options))) {}

PosixFileSystem::PosixFileSystem(std::string directory, Post post)
    : PosixFileSystem(std::move(directory), std::move(post), {}) {}

PosixFileSystem::PosixFileSystem(std::string directory, Runtime& runtime)
    : PosixFileSystem(std::move(directory), [&runtime](absl::AnyInvocable<void()> work) {
        runtime.post(std::move(work));
      }) {}

PosixFileSystem::~PosixFileSystem() = default;

void PosixFileSystem::lock(Done done) { implementation_->lock(std::move(done)); }

void PosixFileSystem::find_outside_mark(OutsideMarkDone done) {
  implementation_->run_on_disk(
      std::move(done), [](posix::Directory& directory) { return directory.find_outside_mark(); });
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
  implementation_->count(bytes.size());
  implementation_->run_on_disk(std::move(done),
                               [name, offset, bytes, sync](posix::Directory& directory) {
                                 return directory.write(name, offset, bytes, sync);
                               });
}

void PosixFileSystem::write_sectors(const std::string& name, std::uint64_t offset,
                                    std::span<const std::byte> bytes, Done done) {
  implementation_->count(bytes.size());
  implementation_->write_sectors(name, {offset, bytes, std::move(done)});
}

// Memory from the heap may have small pages already, which only a new page fault replaces.
void PosixFileSystem::use_huge_pages(std::span<std::byte> memory) {
  if (madvise(memory.data(), memory.size(), MADV_HUGEPAGE) == 0)
    (void)madvise(memory.data(), memory.size(), MADV_DONTNEED);
}

WriteStatus PosixFileSystem::write_status() const { return implementation_->status(); }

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

void PosixFileSystem::is_held_by_others(const std::string& name, HeldDone done) {
  implementation_->run_on_disk(
      [done = std::move(done)](const absl::StatusOr<bool>& is_held) mutable {
        done(is_held.value_or(true));
      },
      [name](posix::Directory& directory) -> absl::StatusOr<bool> {
        return directory.is_held_by_others(name);
      });
}

std::optional<std::uint64_t> PosixFileSystem::space_left() { return implementation_->space_left(); }

}  // namespace synod
