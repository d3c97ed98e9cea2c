#include "simulation/disk/simulated_file_system.hpp"

#include <algorithm>
#include <utility>

#include <synod/detail/check.hpp>

namespace synod {
namespace {

// Consumes one pending error. Returns false if there is none.
bool take_error(std::uint64_t& errors, std::uint64_t& count) {
  if (errors == 0) return false;
  if (errors != kForGood) --errors;
  ++count;
  return true;
}

}  // namespace

SimulatedDisk::Handle::Handle(SimulatedDisk& disk, Schedule schedule)
    : disk_(&disk), schedule_(std::move(schedule)) {
  disk.handles_.push_back(this);
}

SimulatedDisk::Handle::~Handle() {
  if (disk_ == nullptr) return;
  lifetime_.end();
  quiet_ = true;
  while (!queue_.empty() && !disk_->faults_.hung && !halted_) {
    Operation operation = std::move(queue_.front());
    queue_.pop_front();
    if (!running_) operation.started = start(operation);
    running_ = false;
    operation.complete(operation.started);
  }
  die(nullptr);
}

void SimulatedDisk::Handle::die(Prng* prng) {
  if (disk_ == nullptr) return;
  lifetime_.end();
  if (prng != nullptr && running_ && !queue_.empty() && queue_.front().change &&
      queue_.front().started.ok() && prng->chance(0.5)) {
    queue_.front().change();
  }
  std::erase(disk_->handles_, this);
  disk_->trap_ = {};
  queue_.clear();
  disk_ = nullptr;
  locked_ = false;
}

void SimulatedDisk::Handle::wake() {
  if (!std::exchange(hung_, false) || halted_) return;
  if (!running_) return start_next();
  schedule_(Duration(0), lifetime_.guard([this] { finish_front(); }));
}

// --- One operation after the other ---------------------------------------------------------------

void SimulatedDisk::Handle::add(Operation operation) {
  if (disk_ == nullptr) return;
  queue_.push_back(std::move(operation));
  if (!running_) start_next();
}

void SimulatedDisk::Handle::start_next() {
  if (disk_ == nullptr || running_ || halted_ || queue_.empty()) return;
  if (disk_->faults_.hung) {
    hung_ = true;
    return;
  }
  if (springs(TrapMoment::kBefore)) return;
  running_ = true;
  queue_.front().started = start(queue_.front());
  const DiskFaults& faults = disk_->faults_;
  const Duration delay = faults.delay_max > faults.delay_min
                             ? disk_->prng_.between(faults.delay_min, faults.delay_max)
                             : faults.delay_min;
  if (springs(TrapMoment::kWithin)) return;
  schedule_(delay, lifetime_.guard([this] { finish_front(); }));
}

bool SimulatedDisk::Handle::springs(TrapMoment moment) {
  Trap& trap = disk_->trap_;
  if (trap.operations == 0 || trap.moment != moment || --trap.operations > 0) return false;
  halted_ = true;
  std::exchange(trap, Trap{}).sprung();
  return true;
}

void SimulatedDisk::Handle::finish_front() {
  if (halted_) return;
  if (disk_->faults_.hung) {
    hung_ = true;  // The operation completes after wake().
    return;
  }
  Operation operation = std::move(queue_.front());
  queue_.pop_front();
  running_ = false;
  ++disk_->counts_.operations;
  const Lifetime::Watch handle = lifetime_.watch();
  quiet_ = springs(TrapMoment::kAfter);
  operation.complete(operation.started);
  if (!handle.has_ended()) start_next();
}

absl::Status SimulatedDisk::Handle::next_error(Kind kind) {
  DiskFaults& faults = disk_->faults_;
  DiskCounts& counts = disk_->counts_;
  bool fails = false;
  const char* what = "";
  switch (kind) {
    case Kind::kRead:
      fails = take_error(faults.read_errors, counts.read_errors);
      what = "simulated read error";
      break;
    case Kind::kWrite:
      fails = take_error(faults.write_errors, counts.write_errors);
      what = "simulated write error";
      break;
    case Kind::kOpen:
      fails = take_error(faults.open_errors, counts.open_errors);
      what = "simulated open error";
      break;
    case Kind::kRename:
      fails = take_error(faults.rename_errors, counts.rename_errors);
      what = "simulated rename error";
      break;
    case Kind::kOther:
      break;
  }
  if (!fails) return absl::OkStatus();
  const bool is_eio = kind == Kind::kRead && faults.read_errors_are_eio;
  return is_eio ? unreadable_error(what) : absl::UnknownError(what);
}

absl::Status SimulatedDisk::Handle::check_sectors(const std::string& name, std::uint64_t offset,
                                                  std::uint64_t size) {
  if (!disk_->is_unreadable(name, offset, size)) return absl::OkStatus();
  ++disk_->counts_.read_errors;
  return unreadable_error("simulated read error: an unreadable sector in " + name);
}

absl::Status SimulatedDisk::Handle::check_cut(const File& file, std::uint64_t offset) {
  if (!disk_->splits_unreadable(file, offset)) return absl::OkStatus();
  ++disk_->counts_.write_errors;
  return absl::UnknownError("simulated write error: a part of an unreadable sector");
}

absl::Status SimulatedDisk::Handle::start(const Operation& operation) {
  absl::Status error = next_error(operation.kind);
  if (error.ok() && operation.kind == Kind::kWrite) return start_write(operation);
  return error;
}

absl::Status SimulatedDisk::Handle::start_write(const Operation& operation) {
  const auto found = disk_->files_.find(operation.name);
  if (found == disk_->files_.end()) return absl::NotFoundError(operation.name);
  File& file = found->second;
  if (operation.offset > file.visible.size()) {
    return absl::InvalidArgumentError("write past the end of " + operation.name);
  }
  const DiskFaults& faults = disk_->faults_;
  std::span<const std::byte> bytes = operation.bytes;
  for (const std::uint64_t edge : {operation.offset, operation.offset + bytes.size()}) {
    if (absl::Status error = check_cut(file, edge); !error.ok()) return error;
  }
  if (const std::uint64_t end = operation.offset + bytes.size(); end > file.visible.size()) {
    if (disk_->used() + end - file.visible.size() > faults.capacity.value_or(kForGood)) {
      ++disk_->counts_.refused;
      return absl::ResourceExhaustedError("no space for a longer " + operation.name);
    }
    file.visible.resize(end);
    file.durable.resize(end);
  }
  const bool lacks_space = faults.copies_on_write && faults.capacity.has_value() &&
                           disk_->used() + bytes.size() > *faults.capacity;
  // The write stops halfway, or completes and fails only at the sync.
  if (lacks_space && disk_->prng_.chance(0.5)) bytes = bytes.first(bytes.size() / 2);
  std::ranges::copy(bytes, file.visible.begin() + static_cast<std::ptrdiff_t>(operation.offset));
  file.unsynced.push_back({operation.offset, Bytes(bytes.begin(), bytes.end())});
  disk_->make_readable(file, operation.offset, bytes.size());
  disk_->written_bytes_ += bytes.size();
  if (!lacks_space) return absl::OkStatus();
  ++disk_->counts_.refused;
  return absl::ResourceExhaustedError("no space for a write to " + operation.name);
}

// --- The operations ------------------------------------------------------------------------------

absl::Status SimulatedDisk::Handle::take_lock() {
  for (const Handle* other : disk_->handles_) {
    if (other != this && other->locked_) {
      return absl::FailedPreconditionError("another process holds the directory");
    }
  }
  locked_ = true;
  return absl::OkStatus();
}

void SimulatedDisk::Handle::lock(Done done) {
  Operation operation;
  operation.complete = [this, done = std::move(done)](const absl::Status& /*started*/) mutable {
    tell(done, take_lock());
  };
  add(std::move(operation));
}

void SimulatedDisk::Handle::list(ListDone done) {
  Operation operation;
  operation.complete = [this, done = std::move(done)](const absl::Status& /*started*/) mutable {
    tell(done, disk_->names());
  };
  add(std::move(operation));
}

void SimulatedDisk::Handle::read_part(const std::string& name, std::uint64_t offset,
                                      std::uint64_t size, ReadDone done) {
  Operation operation;
  operation.kind = Kind::kRead;
  operation.complete = [this, name, offset, size,
                        done = std::move(done)](const absl::Status& started) mutable {
    const auto part_of = [&](std::span<const std::byte> whole) {
      const auto rest = whole.subspan(std::min(offset, whole.size()));
      disk_->counts_.bytes_read += std::min(size, rest.size());
      return Bytes(rest.data(), rest.data() + std::min(size, rest.size()));
    };
    if (!started.ok()) return tell(done, started);
    const Bytes* content = disk_->content(name);
    if (content == nullptr) return tell(done, absl::NotFoundError(name));
    if (disk_->misread_.first == name) {
      ++disk_->counts_.misread;
      return tell(done, part_of(std::exchange(disk_->misread_, {}).second));
    }
    if (absl::Status error = check_sectors(name, offset, size); !error.ok()) {
      return tell(done, std::move(error));
    }
    tell(done, part_of(*content));
  };
  add(std::move(operation));
}

// As with O_DIRECT, the writes that wait in the cache show.
absl::StatusOr<Bytes> SimulatedDisk::Handle::read_disk(const std::string& name,
                                                       std::uint64_t offset, std::uint64_t size) {
  if (absl::Status error = next_error(Kind::kRead); !error.ok()) return error;
  const auto found = disk_->files_.find(name);
  if (found == disk_->files_.end()) return absl::NotFoundError(name);
  if (absl::Status error = check_sectors(name, offset, size); !error.ok()) return error;
  const File& file = found->second;
  const auto rest = std::span(file.durable).subspan(std::min(offset, file.durable.size()));
  Unsynced part{offset, Bytes(rest.data(), rest.data() + std::min(size, rest.size()))};
  for (const Unsynced& unsynced : file.unsynced) {
    if (!unsynced.given_up) overlay(unsynced, part);
  }
  disk_->counts_.bytes_read += part.bytes.size();
  return std::move(part.bytes);
}

void SimulatedDisk::Handle::read_uncached(const std::string& name, std::uint64_t offset,
                                          std::uint64_t size, ReadDone done) {
  if (disk_ == nullptr) return;
  Operation operation;
  operation.complete = [this, name, offset, size,
                        done = std::move(done)](const absl::Status& /*started*/) mutable {
    tell(done, read_disk(name, offset, size));
  };
  // Long enough for several other operations to overtake it.
  const Duration delay = 4 * disk_->faults_.delay_max;
  auto finish = [this, operation = std::move(operation)]() mutable {
    if (halted_) return;
    disk_->faults_.hung ? add(std::move(operation)) : operation.complete(absl::OkStatus());
  };
  schedule_(delay, lifetime_.guard(std::move(finish)));
}

absl::Status SimulatedDisk::Handle::create_file(const std::string& name, std::uint64_t size) {
  const DiskFaults& faults = disk_->faults_;
  if (faults.capacity.has_value() && disk_->used() + size > *faults.capacity) {
    ++disk_->counts_.refused;
    return absl::ResourceExhaustedError("no space for " + name);
  }
  if (disk_->files_.contains(name)) return absl::AlreadyExistsError(name);
  disk_->make(name, Bytes(size));
  return absl::OkStatus();
}

void SimulatedDisk::Handle::create(const std::string& name, std::uint64_t size, Done done) {
  Operation operation;
  operation.kind = Kind::kOpen;
  operation.change = [this, name, size] { (void)create_file(name, size); };
  operation.complete = [this, name, size,
                        done = std::move(done)](const absl::Status& started) mutable {
    tell(done, started.ok() ? create_file(name, size) : started);
  };
  add(std::move(operation));
}

void SimulatedDisk::Handle::overlay(const Unsynced& newer, Unsynced& older) {
  const std::uint64_t first = std::max(newer.offset, older.offset);
  const std::uint64_t end =
      std::min(newer.offset + newer.bytes.size(), older.offset + older.bytes.size());
  for (std::uint64_t at = first; at < end; ++at) {
    older.bytes[at - older.offset] = newer.bytes[at - newer.offset];
  }
}

absl::Status SimulatedDisk::Handle::finish_write(const std::string& name, bool sync,
                                                 const absl::Status& started) {
  if (!started.ok() || !sync) return started;
  ++disk_->syncs_;
  const auto found = disk_->files_.find(name);
  if (found == disk_->files_.end()) return absl::NotFoundError(name);
  File& file = found->second;
  if (take_error(disk_->faults_.sync_errors, disk_->counts_.sync_errors)) {
    // As after fsyncgate: the pages are called clean, and are not on the disk.
    for (Unsynced& unsynced : file.unsynced) unsynced.given_up = true;
    return absl::UnknownError("simulated sync error");
  }
  for (const Unsynced& unsynced : file.unsynced) {
    if (unsynced.given_up) continue;
    remember(file, unsynced);
    std::copy(unsynced.bytes.begin(), unsynced.bytes.end(),
              file.durable.begin() + static_cast<std::ptrdiff_t>(unsynced.offset));
    // An abandoned write may still reach the disk, but must not overwrite newer data.
    for (Unsynced& other : file.unsynced) {
      if (other.given_up) overlay(unsynced, other);
    }
  }
  std::erase_if(file.unsynced, [](const Unsynced& unsynced) { return !unsynced.given_up; });
  return absl::OkStatus();
}

void SimulatedDisk::Handle::write(const std::string& name, std::uint64_t offset,
                                  std::span<const std::byte> bytes, bool sync, Done done) {
  Operation operation;
  operation.kind = Kind::kWrite;
  operation.name = name;
  operation.offset = offset;
  operation.bytes = bytes;
  operation.complete = [this, name, sync, done = std::move(done)](absl::Status started) mutable {
    tell(done, finish_write(name, sync, started));
  };
  add(std::move(operation));
}

WriteStatus SimulatedDisk::Handle::write_status() const {
  if (disk_ == nullptr) return {};
  return {WritePath::kDirect, disk_->sector_bytes_, disk_->written_bytes_};
}

void SimulatedDisk::Handle::add_parts_beside(const Unsynced& older, const Unsynced& newer,
                                             std::vector<Unsynced>& parts) {
  const auto add_part = [&](std::uint64_t first, std::uint64_t end) {
    if (first >= end) return;
    const auto bytes = std::span(older.bytes).subspan(first - older.offset, end - first);
    parts.push_back({first, Bytes(bytes.begin(), bytes.end()), older.given_up});
  };
  const std::uint64_t end = older.offset + older.bytes.size();
  add_part(older.offset, std::min(end, newer.offset));
  add_part(std::max(older.offset, newer.offset + newer.bytes.size()), end);
}

absl::Status SimulatedDisk::Handle::finish_sectors(const std::string& name,
                                                   const absl::Status& started) {
  const auto found = disk_->files_.find(name);
  if (!started.ok() || found == disk_->files_.end() || found->second.unsynced.empty()) {
    return finish_write(name, true, started);
  }
  // The earlier writes stay unsynced, but they cannot undo this one.
  std::vector<Unsynced>& unsynced = found->second.unsynced;
  std::vector<Unsynced> earlier;
  for (const Unsynced& other : std::span(unsynced).first(unsynced.size() - 1)) {
    add_parts_beside(other, unsynced.back(), earlier);
  }
  unsynced.erase(unsynced.begin(), unsynced.end() - 1);
  absl::Status status = finish_write(name, true, started);
  unsynced.insert(unsynced.begin(), earlier.begin(), earlier.end());
  return status;
}

void SimulatedDisk::Handle::write_sectors(const std::string& name, std::uint64_t offset,
                                          std::span<const std::byte> bytes, Done done) {
  if (disk_ == nullptr) return;
  const std::uint64_t sector = std::max<std::uint64_t>(disk_->sector_bytes_, 1);
  SYNOD_CHECK(offset % sector == 0 && bytes.size() % sector == 0, "a write of whole sectors");
  Operation operation;
  operation.kind = Kind::kWrite;
  operation.name = name;
  operation.offset = offset;
  operation.bytes = bytes;
  operation.complete = [this, name, done = std::move(done)](const absl::Status& started) mutable {
    tell(done, finish_sectors(name, started));
  };
  add(std::move(operation));
}

absl::Status SimulatedDisk::Handle::shrink_file(const std::string& name, std::uint64_t size) {
  const auto found = disk_->files_.find(name);
  if (found == disk_->files_.end()) return absl::NotFoundError(name);
  File& file = found->second;
  if (size >= file.durable.size()) return absl::OkStatus();
  if (absl::Status error = check_cut(file, size); !error.ok()) return error;
  std::erase_if(file.unreadable, [this, size](std::uint64_t sector) {
    return size == 0 || sector > disk_->sector_at(size - 1);
  });
  file.durable.resize(size);
  file.visible.resize(size);
  file.past.clear();
  for (Unsynced& unsynced : file.unsynced) {
    // A write beyond the new end becomes an empty one at the end: its offset makes iterators.
    unsynced.offset = std::min(size, unsynced.offset);
    const std::uint64_t left = size - unsynced.offset;
    if (unsynced.bytes.size() > left) unsynced.bytes.resize(left);
  }
  return absl::OkStatus();
}

void SimulatedDisk::Handle::shrink(const std::string& name, std::uint64_t size, Done done) {
  Operation operation;
  operation.change = [this, name, size] { (void)shrink_file(name, size); };
  operation.complete = [this, name, size,
                        done = std::move(done)](const absl::Status& /*s*/) mutable {
    tell(done, shrink_file(name, size));
  };
  add(std::move(operation));
}

absl::Status SimulatedDisk::Handle::rename_file(const std::string& from, const std::string& to) {
  const auto found = disk_->files_.find(from);
  if (found == disk_->files_.end()) return absl::NotFoundError(from);
  if (from == to) return absl::OkStatus();
  File file = std::move(found->second);
  disk_->files_.erase(found);
  disk_->files_[to] = std::move(file);
  return absl::OkStatus();
}

void SimulatedDisk::Handle::rename(const std::string& from, const std::string& to, Done done) {
  Operation operation;
  operation.kind = Kind::kRename;
  operation.change = [this, from, to] { (void)rename_file(from, to); };
  operation.complete = [this, from, to,
                        done = std::move(done)](const absl::Status& started) mutable {
    tell(done, started.ok() ? rename_file(from, to) : started);
  };
  add(std::move(operation));
}

void SimulatedDisk::Handle::remove(const std::string& name, Done done) {
  Operation operation;
  operation.change = [this, name] { disk_->files_.erase(name); };
  operation.complete = [this, name, done = std::move(done)](const absl::Status& /*s*/) mutable {
    tell(done, disk_->files_.erase(name) == 1 ? absl::OkStatus() : absl::NotFoundError(name));
  };
  add(std::move(operation));
}

std::optional<std::uint64_t> SimulatedDisk::Handle::space_left() {
  if (disk_ == nullptr || !disk_->faults_.capacity.has_value()) return std::nullopt;
  const std::uint64_t capacity = *disk_->faults_.capacity;
  return capacity - std::min(capacity, disk_->used());
}

void SimulatedDisk::Handle::identify(const std::string& name, IdentifyDone done) {
  Operation operation;
  operation.complete = [this, name, done = std::move(done)](const absl::Status& /*s*/) mutable {
    const auto found = disk_->files_.find(name);
    if (found == disk_->files_.end()) return tell(done, absl::NotFoundError(name));
    tell(done, disk_->tells_identities_ ? found->second.identity : FileIdentity{});
  };
  add(std::move(operation));
}

}  // namespace synod
