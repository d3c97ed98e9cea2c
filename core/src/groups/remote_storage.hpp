// A storage that works on another strand than its node.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <set>
#include <string>

#include <asio/any_io_executor.hpp>

#include <synod/storage.hpp>

namespace synod::groups {

// Passes each call to the far strand, and its completion back, in order. Functions that answer at
// once give the values as of the last completion. It does not pass scrub() on.
class RemoteStorage final : public Storage {
 public:
  // Lives on the far strand, and is destroyed there after all calls.
  class FarEnd {
   public:
    virtual ~FarEnd() = default;
    // Called once, first. It may drop `done` only when it is destroyed.
    virtual void open(WriteDone done) = 0;
    // Null until open() has succeeded.
    [[nodiscard]] virtual Storage* storage() = 0;
    // Instead of the storage's.
    virtual void mark_durable() = 0;
  };

  RemoteStorage(asio::any_io_executor near_strand, asio::any_io_executor far_strand,
                std::unique_ptr<FarEnd> far);
  ~RemoteStorage() override;
  RemoteStorage(const RemoteStorage&) = delete;
  RemoteStorage& operator=(const RemoteStorage&) = delete;

  void load(LoadDone done) override { open_and(&Storage::load, std::move(done)); }
  void load_in_parts(LoadDone done) override { open_and(&Storage::load_in_parts, std::move(done)); }
  void read_records(RecordPartDone done) override;
  [[nodiscard]] WriteStart write(const WriteBatch& batch, WriteDone done) override;
  void save(const SnapshotPart& part, WriteDone done) override;
  using Storage::save;
  void read(const SnapshotRange& range, SnapshotReadDone done) override;
  void hold(const std::set<RoundNum>& rounds) override;
  void keep_free(std::uint64_t bytes) override { free_bytes_wanted_ = bytes; }
  void mark_durable() override;
  void keep_violation(const std::string& text) override;
  void allow_format(std::uint8_t format) override;

  [[nodiscard]] std::uint64_t size() const override { return gauges_->size; }
  [[nodiscard]] std::optional<std::uint64_t> space_left() override { return gauges_->space_left; }
  [[nodiscard]] bool is_nearly_full() const override { return gauges_->is_nearly_full; }
  [[nodiscard]] WriteStatus write_status() const override { return gauges_->write_status; }

 private:
  struct Gauges {
    std::uint64_t size = 0;
    std::optional<std::uint64_t> space_left = std::nullopt;
    bool is_nearly_full = false;
    WriteStatus write_status = {};
  };

  void open_and(void (Storage::*load_by)(LoadDone), LoadDone done);
  // Calls `work(Storage&)` on the far strand, unless the storage has failed to open.
  template <class Work>
  void tell(Work work);
  // A completion for the far strand, which calls `done` on the near one if this object still lives.
  template <class Result>
  [[nodiscard]] auto reply_to(absl::AnyInvocable<void(Result)> done);

  asio::any_io_executor near_strand_;
  asio::any_io_executor far_strand_;
  std::shared_ptr<FarEnd> far_;
  std::shared_ptr<Gauges> gauges_ = std::make_shared<Gauges>();
  std::uint64_t free_bytes_wanted_ = 0;
  std::uint8_t format_ = 0;  // The last that was allowed.
};

}  // namespace synod::groups
