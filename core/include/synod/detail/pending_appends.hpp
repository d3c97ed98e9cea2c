// File: pending_appends.hpp
//
// Appends on their way from any thread to a node's strand, and back to their handlers. Not for
// applications: they use synod/node.hpp.
#pragma once

#include <cstddef>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include <absl/container/inlined_vector.h>

#include <synod/append.hpp>
#include <synod/cancellation.hpp>
#include <synod/detail/run_result.hpp>
#include <synod/entry.hpp>
#include <synod/request_options.hpp>

namespace synod {

struct EncodedEntry {
  Entry entry;
  std::string refusal;  // Why the node must refuse the append; empty if it is valid.
};

// Entries of the state that share their options and their cancellation. In a session, their numbers
// count up from that of the options.
class PendingAppends {
 public:
  struct Invalid {
    std::size_t place;
    std::string why;
    AppendErrorKind kind = AppendErrorKind::kInvalid;
  };

  virtual ~PendingAppends() = default;
  // The appends from `place` on have ended. Each ends once; if there is none, the node makes one
  // call with a result that means nothing. If it returns true, the node calls deliver() for each of
  // them on its strand, but not from within the turn.
  [[nodiscard]] virtual bool complete(std::size_t place, const RunResult& result) = 0;
  virtual void deliver(std::size_t place) = 0;
  // The node calls this on its strand, before it takes the entries, unless one is invalid.
  virtual void finish_entry() {}

  // `how` are the options of the entry's own call.
  void add(EncodedEntry&& encoded, const AppendOptions& how) {
    if (how.session.has_value()) encoded.entry.released_below = how.session->released_below;
    if (!encoded.refusal.empty()) invalid.push_back({entries.size(), std::move(encoded.refusal)});
    entries.push_back(std::move(encoded.entry));
  }
  // Whether an append with these options means the same as one more entry here.
  [[nodiscard]] bool is_continued_by(const AppendOptions& next) const {
    const auto shared = [](const AppendOptions& of) {
      return std::tie(of.rounds, of.importance, of.timeout, of.retry, of.until_certain,
                      of.certain_within, of.needs_version, of.stream, of.copies_may_differ);
    };
    if (shared(options) != shared(next) || options.key.empty() != next.key.empty()) return false;
    if (!options.session || !next.session) return !options.session && !next.session;
    const SessionEntry& first = *options.session;
    return first.session == next.session->session && options.caller == next.caller &&
           first.is_first == next.session->is_first && first.number != 0 &&
           next.session->number > first.number &&
           next.session->number - first.number == entries.size();
  }

  absl::InlinedVector<Entry, 1> entries;
  std::vector<Invalid> invalid;  // By ascending place.
  AppendOptions options;
  CancellationPtr cancellation;
  // Stands for the derived class, if later calls of that class may join. Otherwise null.
  const void* kind = nullptr;
};

}  // namespace synod
