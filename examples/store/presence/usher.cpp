#include "store/presence/usher.hpp"

namespace store {

void Usher::enqueue(Ticket ticket, Waiter waiter) {
  if (presence_.waiters.find(ticket) != nullptr) {
    end({}, {ticket});
    for (const std::string& key : waiter.keys)
      touch(waiter.database, key);  // Elements may be back.
  }
  ++presence_.processes[ticket.process].pulse;
  presence_.waiters.add(ticket, std::move(waiter));
}

void Usher::keep_claimed(Ticket ticket, Taken taken) {
  enqueue(ticket, {.database = static_cast<std::uint8_t>(database_.selected())});
  presence_.waiters.serve(ticket, "", std::move(taken));
  (void)presence_.waiters.claim(ticket);
}

void Usher::serve() {
  if (touched_.empty()) return;
  const std::size_t selected = database_.selected();
  // The waiters do not suffer for the work of the command that woke them.
  Work& work = database_.work();
  work.max = work.done + kWorkMax;
  for (std::size_t i = 0; i < touched_.size(); ++i) {  // BLMOVE touches further keys.
    const Key key = touched_[i];
    database_.select(key.first);
    serve_queue(key.second);
    unserved_.erase(key);
  }
  touched_.clear();
  database_.select(selected);
}

void Usher::serve_queue(const std::string& key) {
  const WaitQueues::ByKey& queues = presence_.waiters.in(database_.selected());
  for (WaitQueues::Queue::key_type after;;) {
    const auto queue = queues.find(key);
    if (queue == queues.end()) return;
    const auto next = queue->second.upper_bound(after);
    if (next == queue->second.end()) return;
    after = next->first;
    const Record* record = database_.find(key);
    // The reader of a stream also learns that its key is gone.
    if (!is_popped(after.first) || (record != nullptr && record->type() == after.first)) {
      run(next->second, key);
    } else {
      after.second = UINT64_MAX;
    }
  }
}

void Usher::run(Ticket ticket, const std::string& key) {
  WaitQueues& waiters = presence_.waiters;
  Work& work = database_.work();
  if (!has_room() || work.done > work.max - kWorkMax / 2) {
    waiters.remove(ticket);  // Its node sends the command again, in an entry of its own.
    return listener_.on_called(ticket);
  }
  const Waiter& waiter = *waiters.find(ticket);
  RequestParser parser;
  (void)parser.parse(waiter.request);
  const Batch batch{.protocol = waiter.protocol, .time = database_.now(), .has_waited = true};
  synod::Prng prng(waiter.place);
  Answer answer;
  Taken taken;
  Call call{Arguments(parser.words()),
            database_,
            Reply(answer.replies, waiter.protocol),
            prng,
            answer,
            &listener_,
            batch};
  call.taken = &taken;
  call.turn = key;
  const std::size_t touched = touched_.size();
  try {
    find_command(call[0])->run(call);
  } catch (const Error& error) {
    answer = {};
    taken = {};
    Reply(answer.replies, waiter.protocol).error(error.text);
  }
  database_.release();
  work.done += 4 * kStep + waiter.request.size() + answer.replies.size();
  if (answer.stop == Stop::kWaits) {
    // Otherwise two waiters could wake each other for ever.
    while (touched_.size() > touched) untouch();
    return;
  }
  waiters.serve(ticket, std::move(answer.replies), std::move(taken));
  listener_.on_called(ticket);
}

Answer Usher::claim(Ticket ticket) {
  const Waiter* waiter = presence_.waiters.find(ticket);
  if (waiter == nullptr || waiter->phase == Waiter::Phase::kClaimed) return {.stop = Stop::kLost};
  if (waiter->phase == Waiter::Phase::kQueued) return {.stop = Stop::kWaits};
  return {.replies = presence_.waiters.claim(ticket), .count = 1};
}

void Usher::end(const std::vector<Ticket>& left, const std::vector<Ticket>& ended) {
  // The last to be served comes first, so that a list gets its old order.
  std::map<std::uint64_t, Waiter, std::greater<>> returning;
  for (const std::vector<Ticket>* tickets : {&left, &ended}) {
    for (const Ticket ticket : *tickets) {
      presence_.uploads.erase(ticket);
      if (presence_.waiters.find(ticket) == nullptr) continue;
      Waiter waiter = presence_.waiters.remove(ticket);
      if (tickets == &ended && waiter.phase == Waiter::Phase::kClaimed) continue;
      listener_.on_called(ticket);
      returning[waiter.place] = std::move(waiter);
    }
  }
  const std::size_t selected = database_.selected();
  for (const auto& [place, waiter] : returning) put_back(waiter);
  database_.select(selected);
  serve();
}

void Usher::put_back(const Waiter& waiter) {
  const Taken& taken = waiter.taken;
  if (taken.elements.empty()) return;
  database_.select(waiter.database);
  database_.work().max = UINT64_MAX;
  const Record* record = database_.find(taken.key);
  // A value of another type would have replaced the elements too.
  if (record != nullptr && record->type() != taken.type) return;
  if (taken.is_moved && !take_from_target(taken)) return;
  const bool is_new = database_.find(taken.key) == nullptr;
  if (taken.type == Type::kList) {
    auto list = database_.edit<List>(taken.key);
    for (auto at = taken.elements.rbegin(); at != taken.elements.rend(); ++at)
      list.insert(taken.is_front ? 0 : list->size(), at->first);
    list.commit();
  } else {
    auto set = database_.edit<SortedSet>(taken.key);
    for (const auto& [member, score] : taken.elements) {
      if (!set->find(member).has_value()) set.put(member, score);
    }
    set.commit();
  }
  if (is_new && taken.expires != kNoExpiry)
    database_.expire(*database_.find(taken.key), taken.expires);
}

// Returns false if the element is no longer there: another client has dealt with it.
bool Usher::take_from_target(const Taken& taken) {
  const Record* record = database_.find(taken.target);
  if (record == nullptr || record->type() != Type::kList) return false;
  auto list = database_.edit<List>(taken.target);
  for (std::size_t i = 0; i < list->size(); ++i) {
    const std::size_t index = taken.is_target_front ? i : list->size() - 1 - i;
    database_.work().done += kStep / 4;
    if ((*list)[index] != taken.elements[0].first) continue;
    list.take(index);
    list.commit();
    return true;
  }
  return false;
}

void Usher::on_changed(std::size_t database, Text key) {
  if (database == kScriptDatabase) return;
  listener_.on_changed(database, key);
  if (presence_.waiters.in(database).contains(key)) touch(database, key);
}

void Usher::on_cleared(std::size_t database) {
  if (database == kScriptDatabase) return;
  once_kept([this, database] { presence_.waiters.on_cleared(database); });
  touch_all(database);
}

void Usher::on_swapped(std::size_t first, std::size_t second) {
  once_kept([this, first, second] { presence_.waiters.on_swapped(first, second); });
  touch_all(first);
  touch_all(second);
}

void Usher::once_kept(absl::AnyInvocable<void()> action) {
  Undo* undo = database_.undo();
  undo != nullptr ? undo->on(Fate::kKept, 0, std::move(action)) : action();
}

void Usher::touch(std::size_t database, Text key) {
  if (!unserved_.emplace(database, key).second) return;
  touched_.emplace_back(database, key);
  if (Undo* undo = database_.undo()) undo->on(Fate::kUndone, 2 * key.size(), [this] { untouch(); });
}

void Usher::untouch() {
  unserved_.erase(touched_.back());
  touched_.pop_back();
}

void Usher::touch_all(std::size_t database) {
  listener_.on_all_changed();
  const WaitQueues& waiters = presence_.waiters;
  database_.work().done += kStep * (waiters.all().size() + waiters.in(database).size());
  for (const auto& [key, queue] : waiters.in(database)) touch(database, key);
}

}  // namespace store
