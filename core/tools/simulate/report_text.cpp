#include "tools/simulate/report_text.hpp"

#include <synod/fields.hpp>

namespace synod::simulation::tool {
namespace {

// Both directions go through the same fields in the same order.
template <class Archive, class SomeReport>
void visit(Archive&& each, SomeReport& report) {
  each(report.violations);
  each(report.seed);
  each(report.replay);
  each(report.faults);
  each(report.trace_hash);
  each(report.digest);
  each(report.messages);
  each(report.rounds);
  each(report.chosen);
  each(report.appends);
  each(report.acknowledged);
  each(report.reads);
  each(report.mandates);
  each(report.checked.histories);
  each(report.checked.operations);
  each(report.damage.bytes);
  each(report.damage.detected);
  each(report.damage.repaired);
  each(report.simulated);
  each(report.core);
  each(report.unrecoverable);
  each(report.acknowledged_under_faults);
  each(report.read_back.at_nodes);
  each(report.read_back.recovered);
  each(report.read_back.destroyed);
  for (auto& count : report.struck) each(count);
  for (auto& count : report.probes.marks) each(count);
  for (auto& count : report.probes.fired) each(count);
}

}  // namespace

std::string encode(const RunReport& report) {
  Bytes bytes;
  ByteWriter out(bytes);
  visit([&](const auto& field) { FieldWriter(out).put(field); }, report);
  out.varint(report.strikes.size());
  for (const Strike& strike : report.strikes) {
    out.varint(strike.index);
    out.varint(static_cast<std::uint64_t>(strike.fault));
    out.varint(static_cast<std::uint64_t>(strike.at.microseconds()));
  }
  return std::string(Payload::copy_of(bytes).text());
}

std::optional<RunReport> decode(std::string_view text) {
  ByteReader in(std::as_bytes(std::span(text)));
  FieldReader reader(in, PayloadSource::of_copies(), {.text_bytes = text.size()});
  RunReport report;
  visit([&](auto& field) { reader.get(field); }, report);
  report.strikes.resize(in.count(in.left(), 1));
  for (Strike& strike : report.strikes) {
    strike.index = in.varint();
    strike.fault = static_cast<Fault>(in.varint());
    strike.at = Timestamp(static_cast<std::int64_t>(in.varint()));
  }
  if (!in.done()) return std::nullopt;
  return report;
}

}  // namespace synod::simulation::tool
