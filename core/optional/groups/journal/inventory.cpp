#include "groups/journal/inventory.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include <absl/strings/numbers.h>
#include <absl/strings/str_cat.h>

#include <synod/checksum.hpp>

namespace synod::groups::shared_format {
namespace {

constexpr std::string_view kInventoryPrefix = "inventory-";

std::string inventory_name(std::uint64_t file) {
  return absl::StrCat(std::string(kInventoryPrefix), file);
}

std::set<std::uint64_t> inventories_among(const std::vector<std::string>& names) {
  std::set<std::uint64_t> files;
  for (const std::string& name : names) {
    std::uint32_t file = 0;  // So that the next number exists.
    if (name.starts_with(kInventoryPrefix) &&
        absl::SimpleAtoi(name.substr(kInventoryPrefix.size()), &file) &&
        name == inventory_name(file)) {
      files.insert(file);
    }
  }
  return files;
}

}  // namespace

void Inventory::find_in(const std::vector<std::string>& names) {
  existing_ = inventories_among(names);
  if (!existing_.empty()) last_file_ = *existing_.rbegin();
}

void Inventory::update(const Moment& moment, const GroupTable& table) {
  if (queued_.file != 0 && moment.link == link_) return;
  const bool is_first = queued_.file == 0 || queued_.bytes > 2 * first_block_bytes_ + slack_bytes_;
  Bytes body;
  ByteWriter out(body);
  put_moment(moment, out);
  if (is_first) {
    begin_file();
    changed_.clear();
    for (const auto& [id, group] : table.groups()) put_group(id, &group, out);
  }
  for (const std::uint64_t id : std::exchange(changed_, {})) {
    const auto group = table.groups().find(id);
    put_group(id, group != table.groups().end() ? &group->second : nullptr, out);
  }
  const Payload block = Payload::of(block_of(body, block_checksum_));
  if (is_first) first_block_bytes_ = block.size();
  link_ = moment.link;
  const std::uint64_t offset = queued_.bytes;
  queued_ = {queued_.file, offset + block.size(), crc32c(block.bytes(), queued_.checksum)};
  files_.write(inventory_name(queued_.file), offset, block.bytes(), true,
               [weak = weak_from_this(), block, extent = queued_, is_first](const auto& status) {
                 if (const auto self = weak.lock()) self->on_written(extent, is_first, status);
               });
}

// The newest file stays until this one has taken its place.
void Inventory::begin_file() {
  if (!existing_.empty()) remove_before(*existing_.rbegin());
  queued_ = {.file = ++last_file_};
  block_checksum_ = 0;
  existing_.insert(queued_.file);
  files_.create(inventory_name(queued_.file), 0, [](const absl::Status& /*the write tells*/) {});
}

void Inventory::on_written(const Extent& extent, bool is_first, const absl::Status& status) {
  if (status.ok()) {
    durable_ = extent;
    if (is_first) remove_before(extent.file);
    return;
  }
  if (queued_.file == extent.file) queued_ = {};
  if (is_first && existing_.erase(extent.file) > 0) {
    files_.remove(inventory_name(extent.file), [](const absl::Status& /*status*/) {});
  }
}

void Inventory::remove_before(std::uint64_t file) {
  while (!existing_.empty() && *existing_.begin() < file) {
    files_.remove(inventory_name(existing_.extract(existing_.begin()).value()),
                  [](const absl::Status& /*the next start tries again*/) {});
  }
}

bool Inventory::begin_scrub() {
  if (durable_.file != 0 && durable_.file == queued_.file) visit_ = Visit{durable_};
  return is_scrubbing();
}

void Inventory::scrub(std::uint64_t bytes_max, ScrubDone done) {
  const auto& [expected, found] = *visit_;
  files_.read_uncached(inventory_name(expected.file), found.bytes,
                       std::clamp<std::uint64_t>(bytes_max, 1, expected.bytes - found.bytes),
                       [weak = weak_from_this(), done = std::move(done)](const auto& read) mutable {
                         if (const auto self = weak.lock()) done(self->on_scrub_read(read));
                       });
}

Scrubbed Inventory::on_scrub_read(const absl::StatusOr<Bytes>& read) {
  if (absl::IsResourceExhausted(read.status())) return {};  // No file descriptor, for now.
  const std::span<const std::byte> bytes = read.ok() ? *read : std::span<const std::byte>();
  Extent& found = visit_->found;
  found.bytes += bytes.size();
  found.checksum = crc32c(bytes, found.checksum);
  if (!bytes.empty() && found.bytes < visit_->expected.bytes) return {.bytes = bytes.size()};
  const Visit ended = *std::exchange(visit_, std::nullopt);
  const bool is_sound =
      ended.found.bytes == ended.expected.bytes && ended.found.checksum == ended.expected.checksum;
  if (is_sound || ended.expected.file != queued_.file) {
    return {.bytes = bytes.size(), .is_last = true};
  }
  queued_ = {};
  return {.bytes = bytes.size(),
          .damage = read.ok() ? inventory_name(ended.expected.file) + ": the checksum does not hold"
                              : std::string(read.status().message())};
}

void InventorySearch::find(const journal_format::Scan& scan, const std::vector<std::string>& names,
                           journal_format::CarefulReader& reader, Done done) {
  try_newest(scan, inventories_among(names), reader, std::move(done));
}

// The start keeps this object alive until `done`.
void InventorySearch::try_newest(const journal_format::Scan& scan, std::set<std::uint64_t> files,
                                 journal_format::CarefulReader& reader, Done done) {
  if (listing.has_value() || files.empty()) return done(listing.has_value());
  const std::string name = inventory_name(files.extract(std::prev(files.end())).value());
  reader.read(name, [this, &scan, files = std::move(files), &reader,
                     done = std::move(done)](const absl::StatusOr<Bytes>& read) mutable {
    if (!read.ok()) return done(read.status());
    take(scan, *read);
    try_newest(scan, std::move(files), reader, std::move(done));
  });
}

// The chain knows the checksums from the last batch of its last hole on.
void InventorySearch::take(const journal_format::Scan& scan, std::span<const std::byte> file) {
  listing = read_listing(file, [&scan](const Moment& moment) {
    return moment.journal == scan.incarnation() &&
           scan.chain().checksum_of(moment.link.batch) == moment.link.checksum;
  });
  if (!listing.has_value()) return;
  for (const journal_format::ScannedBatch& batch : scan.batches()) {
    if (batch.header.number <= listing->moment.link.batch) listed_records = batch.records_end;
  }
}

}  // namespace synod::groups::shared_format
