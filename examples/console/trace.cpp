#include "trace.hpp"

#include <iostream>
#include <utility>
#include <variant>

#include <synod/asio_runtime.hpp>

#include "errors.hpp"

namespace console {

void print(const std::string& line) { std::cout << line + "\n" << std::flush; }

Trace::Trace(const Settings& settings, const std::uint64_t& instance)
    : wording_(instance),
      is_on_(settings.trace == "on"),
      html_file_(settings.html_file),
      began_(synod::AsioRuntime::boot_time()) {
  if (html_file_.empty()) return;
  diagram_.emplace(
      synod::simulation::DiagramOptions{.title = "synod-console", .nodes = {}, .name = name_of});
}

void Trace::handles(synod::NodeId server, const synod::Message& message, synod::NodeId from) {
  if (!is_on_) return;
  print("Server " + name_of(server) + (is_request(message) ? " handle req: " : " handle resp: ") +
        wording_.of_message(message) + " from " + name_of(from) + ".");
}

void Trace::handles_command(synod::NodeId server, const std::string& request) {
  if (is_on_) print("Server " + name_of(server) + " handle req: " + request + " from #0.");
}

void Trace::says(Happening happening, synod::NodeId server, const std::string& line) {
  if (is_on_) print(line);
  draw(happening, server, line);
}

void Trace::chosen(const std::string& value, std::vector<synod::NodeId> acceptors) {
  const std::string line = "value accepted by majority: " + value;
  if (is_on_) print(line);
  if (diagram_) add({.happening = Happening::kChosen, .text = line, .nodes = std::move(acceptors)});
}

void Trace::draw(Happening happening, synod::NodeId server, std::string text) {
  if (diagram_) add({.happening = happening, .node = server, .text = std::move(text)});
}

void Trace::draw(Happening happening, const Flight& flight) {
  if (!diagram_) return;
  const bool is_at_receiver =
      happening == Happening::kDelivered || happening == Happening::kReceiverDown;
  synod::simulation::Moment moment = synod::simulation::moment_of(flight.message);
  moment.happening = happening;
  moment.node = is_at_receiver ? flight.to : flight.from;
  moment.peer = is_at_receiver ? flight.from : flight.to;
  moment.number = flight.number;
  moment.text = wording_.of_message(flight.message);
  add(std::move(moment));
}

void Trace::draw(synod::NodeId server, const synod::Record& durable) {
  if (!diagram_) return;
  synod::simulation::Moment moment = synod::simulation::moment_of(durable);
  if (moment.happening == Happening::kDurable) return;  // It is no vote.
  const auto* const accepted = get_if<synod::AcceptedRecord>(&durable);
  moment.node = server;
  moment.text = accepted == nullptr
                    ? "promised " + to_string(moment.coord)
                    : "accepted " + wording_.of_accepted(accepted->run.placed(accepted->run.first));
  add(std::move(moment));
}

void Trace::add(synod::simulation::Moment moment) {
  constexpr std::size_t kTextBytesMax = 200;
  if (moment.text.size() > kTextBytesMax) moment.text.replace(kTextBytesMax, moment.text.npos, "…");
  moment.at = synod::Timestamp(synod::AsioRuntime::boot_time().since(began_).count());
  diagram_->add(moment);
}

void Trace::save_diagram() const {
  if (!diagram_ || diagram_->save(html_file_)) return;
  throw CannotRun("cannot write " + html_file_ + ". Use another --html");
}

}  // namespace console
