// How the writer loads a snapshot (writer.hpp).
#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include <synod/probe.hpp>

#include "disk/work.hpp"
#include "disk/writer.hpp"
#include "protocol/snapshots/head_rows.hpp"

namespace synod::disk {
namespace {

absl::Status cannot_read_memory_state() {
  return absl::FailedPreconditionError(
      "a state in memory has written it, and this state names none as its `Previous`");
}

bool is_first_piece(const Payload& piece) {
  return std::ranges::equal(piece.bytes(), std::as_bytes(std::span(kFirstPiece)));
}

}  // namespace

absl::Status Writer::on(const Clear& clear, Job& /*job*/) {
  version_ = clear.version;
  database_.set_format(format_in(clear.head));
  is_lost_ = false;
  source_ = Source::kMemory;
  staged_ = 0;
  return commit_empty(std::array{clear.head, protocol::name_row(name_)});
}

absl::Status Writer::on(const Restore& restore, Job& /*job*/) {
  std::span<const Payload> pieces = restore.pieces;
  const bool is_first = previous_ == nullptr && is_first_piece(pieces.front());
  if (is_first) {
    pieces = pieces.subspan(1);
    source_ = Source::kPieces;
  }
  if (source_ != Source::kPieces) {
    if (absl::Status status = make_previous(); !status.ok()) return status;
    const auto loads = [this](const Payload& piece) {
      return previous_->load_piece(piece.bytes());
    };
    if (std::ranges::all_of(pieces, loads)) return absl::OkStatus();
    return absl::DataLossError(std::string(previous_->snapshot_failure()));
  }
  absl::Status status = begin_transaction();
  for (const Payload& piece : pieces) {
    if (status.ok()) status = database_.restore(piece.bytes());
  }
  return status.ok() ? commit_transaction({}) : status;
}

absl::Status Writer::on(const Load& load, Job& job) {
  if (source_ == Source::kMemory || source_ == Source::kLoadedMemory) {
    const absl::Status status = import(load);
    return status.ok() ? report_fields(job) : status;
  }
  absl::Status status = begin_transaction();
  if (status.ok() && source_ == Source::kPieces) status = database_.end_restore();
  if (!status.ok()) return status;
  Bytes rest(load.rest.bytes().begin(), load.rest.bytes().end());
  if (rest.empty()) {
    // Without the database, because the data has this version already.
    const std::unique_ptr<StateMachine> fresh = type_.make(nullptr);
    fresh->set_version(version_);
    if (!fresh->save(rest)) return absl::DataLossError(std::string(fresh->snapshot_failure()));
  }
  const ThreadMark mark(watched_, StallPlace::kLoad, 0, Whereabouts::kWriter);
  state_ = type_.make(&database_);
  state_->drop();
  state_->set_version(version_);
  if (state_->load(rest)) return report_fields(job);
  return absl::DataLossError(std::string(state_->snapshot_failure()));
}

absl::Status Writer::on(const Stage& stage, Job& job) {
  if (stage.first == 0 && (staged_ > 0 || !stage.pieces.empty())) drop_staged({}, job);
  if (stage.first != staged_) return absl::OkStatus();
  for (const Payload& piece : stage.pieces) {
    if (const absl::Status status = stage_piece(piece); !status.ok()) {
      drop_staged(status, job);
      break;
    }
    job.staged = ++staged_;
  }
  return absl::OkStatus();
}

absl::Status Writer::stage_piece(const Payload& piece) {
  if (staged_ > 0) return without_exception([&] { return database_.stage(piece.bytes()); });
  return is_first_piece(piece) ? absl::OkStatus() : absl::DataLossError("it is not of a database");
}

void Writer::drop_staged(const absl::Status& why, Job& job) {
  job.staged = staged_ = 0;
  job.staging_trouble = why;
  job.staging_trouble.Update(without_exception([this] {
    database_.drop_staged();
    return absl::OkStatus();
  }));
}

absl::Status Writer::on(const Switch& change, Job& /*job*/) {
  version_ = change.version.state;
  database_.set_format(change.version.format);
  is_lost_ = false;
  source_ = Source::kStaged;
  const absl::Status status = begin_transaction();
  return status.ok() ? database_.switch_to_staged() : status;
}

absl::Status Writer::make_previous() {
  if (previous_ != nullptr) return absl::OkStatus();
  previous_ = type_.make_previous();
  if (previous_ == nullptr) return cannot_read_memory_state();
  previous_->drop();
  previous_->set_version(version_);
  return absl::OkStatus();
}

absl::Status Writer::import(const Load& load) {
  SYNOD_MARK("writer.imports-a-state-from-memory");
  if (absl::Status status = make_previous(); !status.ok()) return status;
  const bool is_loaded = std::exchange(source_, Source::kLoadedMemory) == Source::kLoadedMemory;
  if (!is_loaded && !previous_->load(load.rest.bytes())) {
    return absl::DataLossError(std::string(previous_->snapshot_failure()));
  }
  return make_initial_state(version_, previous_.get());
}

}  // namespace synod::disk
