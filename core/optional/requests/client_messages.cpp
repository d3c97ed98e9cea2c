#include "requests/client_messages.hpp"

#include <utility>

#include <synod/checksum.hpp>
#include <synod/fields.hpp>

#include "wire/sinks.hpp"

namespace synod::client_detail {
namespace {

constexpr char kNoticeName[] = "/notices";
constexpr char kMembersName[] = "/members";
constexpr std::uint8_t kKeyedAppendKind = 8;
static_assert(kKeyedAppendKind == std::variant_size_v<decltype(Request::what)>);

// A client of Synod 0.4 closes the connection at a kind of error that it does not know. So such an
// error travels as kReleased with an unknown fate, which no client retries, and the value of the
// answer has the truth.
struct LaterError {
  AppendErrorKind kind = AppendErrorKind::kReleased;
  Fate fate = Fate::kUnknown;
  static auto fields(auto& m) { return std::tie(m.kind, m.fate); }
};

Answer disguised(Answer answer) {
  answer.error->detail = reason_of(*answer.error);
  answer.value = to_payload(LaterError{std::exchange(answer.error->kind, LaterError().kind),
                                       std::exchange(answer.error->fate, LaterError().fate)});
  return answer;
}

void undisguise(Answer& answer) {
  LaterError truth;
  if (answer.error->kind != truth.kind || !from_bytes(answer.value.bytes(), truth)) return;
  answer.error->kind = truth.kind;
  answer.error->fate = truth.fate;
  answer.value = {};
}

// `write` gets a FieldWriter, twice.
template <class Write>
Bytes framed(Write write) {
  Bytes frame;
  wire::write_measured(frame, kFrameHeadBytes, [&write](auto& sink) {
    FieldWriter fields(sink);
    write(fields);
  });
  const auto body = std::span<const std::byte>(frame).subspan(kFrameHeadBytes);
  Fill head(frame.data());
  head.u32(static_cast<std::uint32_t>(body.size()));
  head.u32(crc32c(body));
  return frame;
}

}  // namespace

std::optional<AppendError> misdirected(const Request& request, const std::string& name,
                                       ClusterId founded) {
  const bool other_name = !request.name.empty() && request.name != name;
  if (!other_name && (request.cluster == ClusterId() || request.cluster == founded)) return {};
  // Another node may have a copy.
  const auto* const append = std::get_if<AppendMessage>(&request.what);
  AppendError error{
      .kind = AppendErrorKind::kWrongNode,
      .fate = append != nullptr ? append->entry.fate_if_refused() : Fate::kDidNotHappen};
  if (other_name) {
    error.detail = "the client asks for cluster \"" + request.name +
                   "\", but this node belongs to cluster \"" + name +
                   "\": correct the name or the addresses that the client was given";
  } else if (founded == ClusterId()) {
    error.kind = AppendErrorKind::kNoState;
    error.detail = "the node does not know its cluster yet";
  } else {
    error.detail = "the client uses cluster " + to_string(request.cluster) +
                   ", but this node belongs to cluster " + to_string(founded) +
                   ": correct the addresses that the client was given, or create a new client for "
                   "the node's cluster";
  }
  return error;
}

Request request_for_notices() {
  return {kNoticeNumber, kNoticeName, ClusterId(), Duration::zero(), AskRequest()};
}

bool asks_for_notices(const Request& request) {
  return request.number == kNoticeNumber && request.name == kNoticeName;
}

Request request_for_members(const std::string& name, ClusterId cluster, Consistency consistency,
                            Duration within) {
  return {kMembersNumber, kMembersName, cluster, within,
          AskRequest{consistency == kStale, Payload::copy_of(name)}};
}

bool asks_for_members(const Request& request) {
  return request.number == kMembersNumber && request.name == kMembersName &&
         request.query() != nullptr;
}

Bytes frame_of(const QueryNotice& notice) {
  return frame_of(Answer{kNoticeNumber, ClusterId(), std::nullopt, to_payload(notice)});
}

Bytes frame_of(const Login& login) {
  return framed([&](auto& fields) { fields.put(login); });
}

bool decode(std::span<const std::byte> body, Login& login) {
  ByteReader in(body);
  FieldReader(in, PayloadSource::of_copies(), {.text_bytes = 256}).get(login);
  return in.done();
}

Bytes frame_of(const Request& request) {
  return framed([&](auto& fields) {
    fields.put(request.number);
    fields.put(request.name);
    fields.put(request.cluster);
    fields.put(request.within);
    if (!request.has_key()) return fields.put(request.what);
    const auto& append = std::get<AppendMessage>(request.what);
    fields.put(kKeyedAppendKind);
    fields.put(append);
    fields.put(append.key);
  });
}

Bytes frame_of(const Answer& answer) {
  const bool is_later = answer.error && answer.error->kind > AppendErrorKind::kAlreadyApplied;
  return framed(
      [&](auto& fields) { is_later ? fields.put(disguised(answer)) : fields.put(answer); });
}

bool decode(std::span<const std::byte> body, Request& request) {
  ByteReader in(body);
  FieldReader fields(in, PayloadSource::of_copies(), {.text_bytes = body.size()});
  fields.get(request.number);
  fields.get(request.name);
  fields.get(request.cluster);
  fields.get(request.within);
  if (const std::uint8_t kind = in.u8(); kind != kKeyedAppendKind) {
    fields.get(kind, request.what);
    return in.done();
  }
  auto& append = request.what.emplace<AppendMessage>();
  fields.get(append);
  fields.get(append.key);
  return in.done() && !append.key.empty() && !append.entry.is_first;
}

bool decode(std::span<const std::byte> body, Answer& answer) {
  ByteReader in(body);
  FieldReader(in, PayloadSource::of_copies(), {.text_bytes = body.size(), .vote_sections = 128})
      .get(answer);
  if (answer.error.has_value()) undisguise(answer);
  return in.done();
}

Payload encode(const SessionId& session) {
  Bytes bytes;
  ByteWriter out(bytes);
  encode(session, out);
  return Payload::copy_of(bytes);
}

bool decode(const Payload& payload, SessionId& session) {
  ByteReader in(payload.bytes());
  decode(in, session);
  return in.done();
}

std::uint64_t decode_number(std::span<const std::byte> start) { return ByteReader(start).varint(); }

FrameHead decode_head(std::span<const std::byte> bytes) {
  ByteReader in(bytes);
  FrameHead head;
  head.bytes = in.u32();
  head.checksum = in.u32();
  return head;
}

}  // namespace synod::client_detail
