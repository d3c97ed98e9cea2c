#include "rocksdb/generations.hpp"

#include <algorithm>
#include <filesystem>
#include <utility>

#include <synod/detail/encoding/number_text.hpp>

#include "rocksdb/rocks_options.hpp"

namespace synod::detail {
namespace {

constexpr std::string_view kOwnPrefix = "synod-";

// Zero for the library's other directories.
std::uint64_t generation_of(std::string_view name) {
  std::uint64_t number = 0;
  return parse_whole(name.substr(kOwnPrefix.size()), number) ? number : 0;
}

bool is_own_name(const std::string& name) {
  if (!name.starts_with(kOwnPrefix)) return false;
  const std::string_view stem = std::string_view(name).substr(0, name.find("-export-", 6));
  return name == "synod-empty" || name == "synod-incoming" || generation_of(stem) != 0;
}

bool has_values(RocksSession& session) {
  bool found = false;
  session.scan("", "", [&](std::string_view /*key*/, std::string_view /*value*/) {
    found = true;
    return false;
  });
  return found;
}

void remove_directory(const std::string& path) {
  std::error_code error;
  std::filesystem::remove_all(path, error);
  if (error) database::fail_on_file("remove", path, error.value());
}

[[noreturn]] void refuse_foreign_data(const std::string& path, const std::string& example) {
  database::refuse_call(path + " has data that no node wrote" + example +
                        ": move it away, or use another path, and add the data through entries");
}

}  // namespace

RocksGenerations::RocksGenerations(std::string path, RocksDbOptions options)
    : path_(std::move(path)), options_(std::move(options)) {}

std::vector<HeadRow> RocksGenerations::open() {
  if (lock_.has_value()) database::refuse_call(path_ + " is open already");
  path_ = database::resolved(path_);
  if (database::exists(path_) && !std::filesystem::is_directory(path_)) {
    database::refuse_call(path_ + " is not a directory: move it away, or use another path");
  }
  database::make_directories(path_);
  rocks_options_ = rocks_options_of(options_);
  try {
    lock_.emplace(path_, O_RDONLY).lock(path_);
    std::vector<HeadRow> rows = open_newest();
    make_private(path_);
    if (live_ != nullptr) measure(*live_);
    return rows;
  } catch (const std::exception&) {
    lock_.reset();
    throw;
  }
}

std::vector<HeadRow> RocksGenerations::open_newest() {
  generation_ = 0;
  for (const std::string& name : own_names()) {
    generation_ = std::max(generation_, generation_of(name));
  }
  if (generation_ == 0) {
    const std::string empty = create_empty()->path();
    sync_directory(empty);
    install(empty);
  }
  if (!options_.simulated) {
    // The files may be a copy in the page cache, or a killed process may have just renamed them.
    database::sync_files_in(path_of(std::to_string(generation_)));
    database::sync_name(path_of(std::to_string(generation_)));
  }
  try {
    return open_sound_generation();
  } catch (const database::Failure& failure) {
    if (!absl::IsDataLoss(failure.status())) throw;
    damage_at_open_ = failure.status();
    return {};
  }
}

std::vector<HeadRow> RocksGenerations::open_sound_generation() {
  std::shared_ptr<RocksInstance> instance = open_generation();
  auto writer = std::make_unique<RocksSession>(instance, RocksSession::Role::kWriter);
  std::vector<HeadRow> rows = writer->rows();
  if (rows.empty() && has_values(*writer)) refuse_foreign_data(path_, "");
  for (const std::string& name : own_names()) {
    if (generation_of(name) != generation_) remove_directory(path_ + "/" + name);
  }
  live_ = std::move(instance);
  writer_ = std::move(writer);
  return rows;
}

std::vector<std::string> RocksGenerations::own_names() const {
  std::vector<std::string> names;
  for (const auto& entry : database::paths_in(path_)) {
    std::string name = entry.filename();
    if (name == "lost+found") continue;
    if (!is_own_name(name)) refuse_foreign_data(path_, ", such as " + name);
    names.push_back(std::move(name));
  }
  return names;
}

std::string RocksGenerations::path_of(const std::string& suffix) const {
  return path_ + "/" + std::string(kOwnPrefix) + suffix;
}

std::shared_ptr<RocksInstance> RocksGenerations::open_generation() const {
  return std::make_shared<RocksInstance>(path_of(std::to_string(generation_)), rocks_options_,
                                         options_.simulated, RocksInstance::Mode::kOpen);
}

std::shared_ptr<RocksInstance> RocksGenerations::create_empty() const {
  remove_directory(path_of("empty"));
  return std::make_shared<RocksInstance>(path_of("empty"), rocks_options_, options_.simulated,
                                         RocksInstance::Mode::kCreate);
}

void RocksGenerations::require_open() const {
  database::require(failure_);
  if (live_ == nullptr && damage_at_open_.ok()) database::refuse_call(path_ + " is not open");
}

void RocksGenerations::require_transaction() const {
  std::ignore = writer().batch();
  database::require(trouble());
}

RocksSession& RocksGenerations::writer() const {
  require_open();
  if (successor_ != nullptr) return *successor_;
  database::require(damage_at_open_);
  return *writer_;
}

absl::Status RocksGenerations::trouble() const {
  if (!failure_.ok()) return failure_;
  return live_ == nullptr && successor_ == nullptr ? damage_at_open_ : writer().trouble();
}

void RocksGenerations::begin() {
  roll_back();
  if (damage_at_open_.ok()) writer().begin();
}

void RocksGenerations::commit(std::span<const HeadRow> rows) {
  require_transaction();
  writer().write_rows(rows);
  if (successor_ == nullptr) {
    writer_->commit();
  } else {
    promote_successor();
  }
  if (receiver_) receiver_->commit();
}

void RocksGenerations::roll_back() {
  successor_.reset();
  if (writer_ != nullptr) writer_->roll_back();
  if (receiver_) receiver_->roll_back();
}

void RocksGenerations::clear() {
  if (damage_at_open_.ok()) std::ignore = writer().batch();
  successor_.reset();
  receiver_.reset();
  remove_directory(path_of("incoming"));
  start_successor(create_empty());
  is_cleared_ = true;
}

void RocksGenerations::restore(std::span<const std::byte> piece) {
  require_transaction();
  if (!is_cleared_) database::refuse_call("restore() without clear()");
  if (!receiver_) receiver_.emplace(path_of("incoming"), rocks_options_, options_.simulated);
  receiver_->add(piece);
}

void RocksGenerations::end_restore() {
  require_transaction();
  const std::vector<HeadRow> rows = writer().rows();
  switch_to_staged();
  successor_->write_rows(rows);
}

void RocksGenerations::stage(std::span<const std::byte> piece) {
  require_open();
  if (!receiver_) receiver_.emplace(path_of("incoming"), rocks_options_, options_.simulated);
  receiver_->add(piece);
  receiver_->commit();
}

void RocksGenerations::drop_staged() {
  receiver_.reset();
  is_cleared_ = false;
  remove_directory(path_of("incoming"));
}

void RocksGenerations::switch_to_staged() {
  if (damage_at_open_.ok()) std::ignore = writer().batch();
  if (!receiver_) database::refuse_piece("it has no pieces");
  start_successor(receiver_->result());
  // Only the node's commits decide which rows there are.
  std::vector<HeadRow> senders = successor_->rows();
  for (HeadRow& row : senders) row.value = {};
  successor_->write_rows(senders);
}

void RocksGenerations::start_successor(std::shared_ptr<RocksInstance> instance) {
  auto successor = std::make_unique<RocksSession>(std::move(instance), RocksSession::Role::kWriter);
  successor->begin();
  successor_ = std::move(successor);
  if (writer_ != nullptr) writer_->roll_back();
}

void RocksGenerations::seal_successor() {
  std::unique_ptr<RocksSession> successor = std::move(successor_);
  const std::string path = successor->instance().path();
  successor->commit();
  successor->instance().flush();
  successor.reset();
  sync_directory(path);
}

void RocksGenerations::promote_successor() {
  const std::string path = successor_->instance().path();
  const bool ends_load = path == path_of("incoming");
  if (ends_load) {
    receiver_.reset();
    is_cleared_ = false;
  }
  const std::uint64_t before = generation_;
  bool is_sealed = false;
  try {
    seal_successor();
    is_sealed = true;
    install(path);
    switch_to_newest();
  } catch (const std::exception&) {
    const absl::Status status = database::current_failure();
    // After a rename that fails for another reason than a shortage, either name is possible.
    if (generation_ != before || (is_sealed && !will_pass(status))) {
      const std::lock_guard lock(mutex_);
      database::require(failure_ = database::as_lasting(status));
    }
    // The live database is as it was. But a loaded one has changed, so only a new load can go on.
    database::require(ends_load ? database::as_lasting(status) : status);
  }
}

void RocksGenerations::switch_to_newest() {
  std::shared_ptr<RocksInstance> instance = open_generation();
  writer_ = std::make_unique<RocksSession>(instance, RocksSession::Role::kWriter);
  if (live_ != nullptr) {
    live_->remove_when_closed();
  } else {
    std::error_code ignored;  // The next open() removes what is left.
    std::filesystem::remove_all(path_of(std::to_string(generation_ - 1)), ignored);
  }
  std::unique_lock lock(mutex_);
  live_.swap(instance);
  damage_at_open_ = absl::OkStatus();
  lock.unlock();
  if (!options_.simulated) database::close_in_background(std::move(instance), closing_);
}

void RocksGenerations::install(const std::string& path) {
  database::rename_file(path, path_of(std::to_string(generation_ + 1)));
  ++generation_;
  sync_directory(path_);
}

void RocksGenerations::sync_directory(const std::string& path) const {
  if (!options_.simulated) database::sync_path(path);
}

std::shared_ptr<RocksInstance> RocksGenerations::shared_live() {
  const std::lock_guard lock(mutex_);
  require_open();
  return live_;
}

void RocksGenerations::sync() {
  const std::shared_ptr<RocksInstance> instance = shared_live();
  if (instance == nullptr) return;
  instance->sync();
  measure(*instance);
}

void RocksGenerations::measure(const RocksInstance& instance) {
  const std::string& property = ::rocksdb::DB::Properties::kLiveSstFilesSize;
  std::uint64_t bytes = 0;
  if (instance.handle().GetIntProperty(instance.values(), property, &bytes)) stored_bytes_ = bytes;
}

absl::Status RocksGenerations::known_damage() {
  std::unique_lock lock(mutex_);
  if (live_ == nullptr) return damage_at_open_;
  const std::shared_ptr<RocksInstance> instance = live_;
  lock.unlock();
  return instance->check_files();
}

std::uint64_t RocksGenerations::scrub(std::uint64_t bytes) {
  const std::shared_ptr<RocksInstance> instance = shared_live();
  return instance == nullptr ? 0 : instance->scrub(bytes);
}

std::unique_ptr<DatabaseView> RocksGenerations::view() {
  std::shared_ptr<RocksInstance> instance = shared_live();
  if (instance == nullptr) throw database::Failure(absl::DataLossError(path_ + " is damaged"));
  return std::make_unique<RocksDb::View>(
      std::make_unique<RocksSession>(std::move(instance), RocksSession::Role::kReader));
}

}  // namespace synod::detail
