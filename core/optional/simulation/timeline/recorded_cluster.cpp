#include "simulation/timeline/recorded_cluster.hpp"

#include <algorithm>

namespace synod::simulation {

void RecordedCluster::add(Timestamp now, Moment moment) {
  if (moment.happening == Happening::kDetail) return;
  moment.node = node_;
  moment.at = Timestamp().after(now.since(from_));
  moments_.push_back(std::move(moment));
}

void RecordedCluster::add_message(Timestamp now, Happening happening, NodeId peer,
                                  const Message& message) {
  if (now < from_) return;
  const std::uint64_t digest = protocol::digest_of(message);
  (happening == Happening::kSent ? messages_[{node_, peer, digest}].sent
                                 : messages_[{peer, node_, digest}].delivered)
      .push_back(moments_.size());
  Moment moment = moment_of(message);
  moment.happening = happening;
  moment.peer = peer;
  moment.number = ++numbered_;
  add(now, std::move(moment));
}

void RecordedCluster::send(Timestamp now, const std::vector<Outgoing>& messages) {
  for (const Outgoing& outgoing : messages) {
    for (const NodeId to : outgoing.to) add_message(now, Happening::kSent, to, outgoing.message);
  }
}

void RecordedCluster::on_begin(Timestamp now, const ReplicaView& view) {
  node_ = view.id;
  writes_.clear();
  add(now, {.happening = Happening::kStarts, .text = "the recording begins"});
  for (const auto& [happening, word] :
       {std::pair(Happening::kStanding, to_string(view.standing)),
        std::pair(Happening::kParticipation, to_string(view.participation))}) {
    add(now, {.happening = happening, .text = std::string(word), .word = word});
  }
}

void RecordedCluster::on_input(Timestamp now, const protocol::Input& input) {
  if (const auto* const deliver = std::get_if<protocol::Deliver>(&input)) {
    add_message(now, Happening::kDelivered, deliver->from, deliver->message);
  } else if (const auto* const written = std::get_if<protocol::Written>(&input)) {
    for (; !writes_.empty() && writes_.front().sequence <= written->sequence; writes_.pop_front()) {
      if (now < from_) continue;
      for (const Record& record : writes_.front().records) add(now, moment_of(record));
      send(now, writes_.front().messages);
    }
  }
  if (now < from_) return;
  if (const auto* const append = std::get_if<protocol::Append>(&input)) {
    for (const Entry& entry : append->entries()) {
      add(now, {.happening = Happening::kAppendAsked,
                .text = "asked to append " + synod::describe(entry)});
    }
  } else if (const auto* const gone = std::get_if<protocol::PeerGone>(&input)) {
    add(now, {.text = "the process of node " + to_string(gone->node) + " is gone"});
  } else if (std::holds_alternative<protocol::Read>(input)) {
    add(now, {.happening = Happening::kReadAsked, .text = "asked to read"});
  }
}

void RecordedCluster::on_output(Timestamp now, const protocol::Output& output) {
  for (const Event& event : output.events) {
    const bool lasts = std::holds_alternative<StandingChanged>(event) ||
                       std::holds_alternative<ParticipationChanged>(event);
    if (now >= from_ || lasts) add(now, moment_of(event));
  }
  send(now, output.messages);
  if (!output.records.empty()) writes_.push_back({output.sequence, output.records, {}});
  if (writes_.empty()) return send(now, output.after_records);
  std::ranges::copy(output.after_records, std::back_inserter(writes_.back().messages));
}

// Only beats prove an order: they carry their time, so no earlier copy can exist.
void RecordedCluster::align_clocks() {
  std::map<NodeId, Duration> shifts;
  for (std::size_t pass = 0; pass <= shifts.size(); ++pass) {
    for (const auto& [key, copies] : messages_) {
      if (copies.sent.empty() || copies.delivered.empty()) continue;
      const Moment& sent = moments_[copies.sent.front()];
      if (sent.word != "beat" && sent.word != "echo") continue;
      const Duration early = sent.at.since(moments_[copies.delivered.front()].at) + Duration(1);
      shifts[sent.peer] = std::max(shifts[sent.peer], shifts[sent.node] + early);
    }
  }
  for (Moment& moment : moments_) {
    if (moment.at >= Timestamp()) moment.at = moment.at.after(shifts[moment.node]);
  }
}

// A message whose sending is in no recording seems to take no time.
void RecordedCluster::pair_up(const Copies& copies) {
  std::vector<std::size_t> under_way;
  auto next = copies.sent.begin();
  for (const std::size_t place : copies.delivered) {
    Moment& arrival = moments_[place];
    // The clocks may still be off by the delay of the fastest beat.
    const Timestamp limit = arrival.at.after(std::chrono::milliseconds(2));
    while (next != copies.sent.end() &&
           moments_[*next].at < (under_way.empty() ? limit : arrival.at))
      under_way.push_back(*next++);
    const Timestamp just_before = arrival.at.after(Duration(-1));
    if (under_way.empty()) {
      Moment sent = arrival;
      sent.happening = Happening::kSent;
      sent.at = just_before;
      std::swap(sent.node, sent.peer);
      moments_.push_back(std::move(sent));
      continue;
    }
    Moment& sent = moments_[under_way.back()];
    under_way.pop_back();
    sent.at = std::min(sent.at, just_before);
    arrival.number = sent.number;
  }
}

std::vector<Moment> RecordedCluster::finish() {
  align_clocks();
  for (const auto& [key, copies] : messages_) pair_up(copies);
  std::ranges::stable_sort(moments_, {}, &Moment::at);
  return std::move(moments_);
}

}  // namespace synod::simulation
