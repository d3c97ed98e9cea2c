#include "store/keys/edit.hpp"

namespace store {

// --- Strings ---

void Edit<std::string>::alter(std::size_t begin, std::size_t end,
                              absl::FunctionRef<void(std::string&)> change) {
  std::string& string = value();
  if (!is_in_place()) return change(string);
  begin = std::min(begin, string.size());
  if (begin_change()) {
    std::string old = string.substr(begin, end - begin);
    const std::size_t bytes = old.size();
    on_undone(bytes, [begin, part = std::move(old), size = string.size()](std::string& changed) {
      changed.resize(size);
      changed.replace(begin, part.size(), part);
      if (changed.capacity() > 4 * size) changed.shrink_to_fit();
    });
  }
  digest() -= range_digest(string, begin, end);
  change(string);
  digest() += range_digest(string, begin, end);
}

void Edit<std::string>::write(std::size_t offset, Text part) {
  alter(offset, offset + part.size(), [&](std::string& string) {
    string.resize(std::max(string.size(), offset));
    string.replace(offset, part.size(), part);
  });
}

// --- Lists ---

void Edit<List>::insert(std::size_t index, Text element) {
  if (begin_change()) on_undone(0, [index](List& list) { list.take(index); });
  value().insert(index, element);
  if (is_in_place()) digest() += element_digest(value(), index);
}

std::string Edit<List>::take(std::size_t index) {
  if (begin_change()) {
    const Text old = value()[index];
    on_undone(old.size(), [index, kept = std::string(old)](List& to) { to.insert(index, kept); });
  }
  if (is_in_place()) digest() -= element_digest(value(), index);
  return value().take(index);
}

void Edit<List>::overwrite(std::size_t index, Text element) {
  if (!is_in_place()) return value().overwrite(index, element);
  if (begin_change()) {
    const Text old = value()[index];
    on_undone(old.size(),
              [index, kept = std::string(old)](List& list) { list.overwrite(index, kept); });
  }
  digest() -= element_digest(value(), index);
  value().overwrite(index, element);
  digest() += element_digest(value(), index);
}

void Edit<List>::remove(std::vector<std::size_t> indexes) {
  std::ranges::sort(indexes, std::greater());
  if (indexes.size() <= List::kChunkElementsMax) {
    for (const std::size_t index : indexes) take(index);
    return;
  }
  const bool is_noted = begin_change();
  const std::size_t bytes = weight_of(*shared());
  List old = std::exchange(value(), value().without(std::move(indexes)));
  if (is_in_place()) digest() = digest_of(*shared());
  if (!is_noted) return;
  on_undone(bytes, [kept = std::move(old)](List& list) mutable { list = std::move(kept); });
}

// --- Streams ---

void Edit<Stream>::append(StreamId id, std::span<const Text> words) {
  change_entries([&](Stream& stream, Inverses<StreamEntries>* inverses) {
    stream.entries.append(id, words, inverses);
    stream.last_id = id;
    ++stream.entries_added;
  });
}

bool Edit<Stream>::erase(StreamId id) {
  bool is_erased = false;
  change_entries([&](Stream& stream, Inverses<StreamEntries>* inverses) {
    is_erased = stream.entries.erase(id, inverses);
    if (is_erased) stream.highest_deleted = std::max(stream.highest_deleted, id);
  });
  return is_erased;
}

std::size_t Edit<Stream>::trim(const Trim& rule) {
  std::size_t removed = 0;
  change_entries([&](Stream& stream, Inverses<StreamEntries>* inverses) {
    removed = stream.entries.trim(rule, inverses);
  });
  return removed;
}

void Edit<Stream>::set_history(StreamId last_id, StreamId highest_deleted,
                               std::uint64_t entries_added) {
  change_entries([&](Stream& stream, Inverses<StreamEntries>* /*inverses*/) {
    stream.last_id = last_id;
    stream.highest_deleted = highest_deleted;
    stream.entries_added = entries_added;
  });
}

void Edit<Stream>::change_group(Text name, absl::FunctionRef<void(ConsumerGroup&)> change) {
  const bool is_noted = begin_change(), is_new = value().groups.find(name) == nullptr;
  Inverses<ConsumerGroup> inverses;
  value().groups.change(name, [&](ConsumerGroup& group) {
    group.note_changes_in(is_noted ? &inverses : nullptr);
    change(group);
    group.note_changes_in(nullptr);
  });
  update_digest();
  if (!is_noted) return;
  const std::size_t steps = inverses.size();
  auto inverse = [is_new, group = std::string(name), all = std::move(inverses)](Stream& s) mutable {
    if (is_new) return void(s.groups.take(group));
    s.groups.change(group, [&all](ConsumerGroup& changed) { take_back(all, changed); });
  };
  on_undone(name.size() + kStreamNameBytesMax, std::move(inverse), steps);
}

void Edit<Stream>::erase_group(Text name) {
  const bool is_noted = begin_change();
  ConsumerGroup old = value().groups.take(name);
  update_digest();
  if (!is_noted) return;
  const std::size_t bytes = name.size() + old.weight();
  on_undone(bytes, [group = std::string(name), kept = std::move(old)](Stream& stream) mutable {
    stream.groups.change(group, [&kept](ConsumerGroup& added) { added = std::move(kept); });
  });
}

void Edit<Stream>::change_entries(
    absl::FunctionRef<void(Stream&, Inverses<StreamEntries>*)> change) {
  Stream& stream = value();
  const bool is_noted = begin_change();
  const std::tuple history(stream.last_id, stream.highest_deleted, stream.entries_added);
  const std::size_t weight = stream.weight();
  Inverses<StreamEntries> inverses;
  change(stream, is_noted ? &inverses : nullptr);
  update_digest();
  if (!is_noted) return;
  const std::size_t steps = inverses.size();
  auto inverse = [history, all = std::move(inverses)](Stream& changed) mutable {
    std::tie(changed.last_id, changed.highest_deleted, changed.entries_added) = history;
    take_back(all, changed.entries);
  };
  on_undone(weight - std::min(weight, stream.weight()), std::move(inverse), steps);
}

void Edit<Stream>::update_digest() {
  if (is_in_place()) digest() = value().digest();
}

}  // namespace store
