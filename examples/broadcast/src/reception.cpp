#include "broadcast/src/reception.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "broadcast/src/config.hpp"

namespace broadcast {

void Reception::receive(std::span<synod::Received> received) {
  std::vector<synod::Received> from_members;
  for (synod::Received& each : received) {
    if (Process::of(each.from).role != Role::kClient) {
      from_members.push_back(std::move(each));
    } else if (log_.leads()) {
      if (auto submit = content_of<Submit>(each.message)) on(each.from, *std::move(submit));
    }
  }
  CommunicatorWrapper::receive(from_members);
}

void Reception::on(synod::NodeId client, Submit submit) {
  const std::uint64_t session = submit.batch.session;
  const std::uint64_t end = submit.batch.end();
  if (sessions_.size() >= kSessionsMax && !sessions_.contains(session)) sessions_.clear();
  Progress& progress = sessions_[session];
  const std::uint64_t expected = std::max(progress.appended, submit.acknowledged);
  if (submit.batch.first > expected) {
    return acknowledge(client, {session, progress.decided, submit.pass, expected});
  }
  if (end <= expected) return acknowledge(client, {session, progress.decided});
  progress.appended = end;
  const std::uint64_t acknowledged = submit.acknowledged;
  log_.append(std::move(submit.batch), [=, weak = std::weak_ptr(self_)](auto decided) {
    const auto self = weak.lock();
    if (self == nullptr) return;
    (*self)->appended(client, session, end, decided);
    if (decided.value_or(acknowledged) >= acknowledged) return;
    (*self)->acknowledge(client, {.session = session, .count = *decided, .is_new_broadcast = true});
  });
}

void Reception::appended(synod::NodeId client, std::uint64_t session, std::uint64_t end,
                         std::optional<std::uint64_t> decided) {
  Progress& progress = sessions_[session];
  progress.decided = std::max(progress.decided, decided.value_or(0));
  progress.appended =
      progress.decided < end ? progress.decided : std::max(progress.appended, progress.decided);
  if (decided.has_value()) acknowledge(client, {session, progress.decided});
}

void Reception::acknowledge(synod::NodeId client, const Ack& ack) {
  const synod::Outgoing outgoing{{client}, note_of(ack)};
  send({&outgoing, 1});
}

}  // namespace broadcast
