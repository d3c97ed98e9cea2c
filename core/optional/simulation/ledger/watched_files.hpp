// Passes everything on to a file system of a simulated disk, and enters the writes in a ledger.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <utility>
#include <vector>

#include <synod/simulation/simulated_disk.hpp>

#include "simulation/ledger/write_ledger.hpp"

namespace synod::simulation {

class WatchedFiles final : public FileSystem {
 public:
  // `files` are those of `disk`. The references must outlive this object.
  WatchedFiles(std::unique_ptr<FileSystem> files, const SimulatedDisk& disk, WriteLedger& ledger)
      : files_(std::move(files)), disk_(disk), ledger_(ledger) {}
  // Enters what has taken effect without a completion, as it does in a crash.
  ~WatchedFiles() override;
  WatchedFiles(const WatchedFiles&) = delete;
  WatchedFiles& operator=(const WatchedFiles&) = delete;

  // The next batch holds these records.
  void expect(const std::vector<Record>& records) {
    records_ = std::make_shared<const std::vector<Record>>(records);
  }

  void write(const std::string& name, std::uint64_t offset, std::span<const std::byte> bytes,
             bool sync, Done done) override;
  void write_sectors(const std::string& name, std::uint64_t offset,
                     std::span<const std::byte> bytes, Done done) override;
  void rename(const std::string& from, const std::string& to, Done done) override;
  void remove(const std::string& name, Done done) override;

  void lock(Done done) override { files_->lock(std::move(done)); }
  void find_outside_mark(OutsideMarkDone done) override {
    files_->find_outside_mark(std::move(done));
  }
  void list(ListDone done) override { files_->list(std::move(done)); }
  void read_part(const std::string& name, std::uint64_t offset, std::uint64_t size,
                 ReadDone done) override {
    files_->read_part(name, offset, size, std::move(done));
  }
  void read_uncached(const std::string& name, std::uint64_t offset, std::uint64_t size,
                     ReadDone done) override {
    files_->read_uncached(name, offset, size, std::move(done));
  }
  void create(const std::string& name, std::uint64_t size, Done done) override {
    files_->create(name, size, std::move(done));
  }
  void shrink(const std::string& name, std::uint64_t size, Done done) override {
    files_->shrink(name, size, std::move(done));
  }
  void identify(const std::string& name, IdentifyDone done) override {
    files_->identify(name, std::move(done));
  }
  [[nodiscard]] std::optional<std::uint64_t> space_left() override { return files_->space_left(); }
  [[nodiscard]] WriteStatus write_status() const override { return files_->write_status(); }

 private:
  [[nodiscard]] Done noting_sync(const std::string& name, std::uint64_t offset, Done done);

  std::unique_ptr<FileSystem> files_;
  const SimulatedDisk& disk_;
  WriteLedger& ledger_;
  SharedRecords records_;
  std::deque<std::pair<std::string, std::string>> renames_;  // They have not completed yet.
};

}  // namespace synod::simulation
