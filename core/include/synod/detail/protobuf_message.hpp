// File: protobuf_message.hpp
//
// Writes and reads Protobuf messages. It takes Protobuf's types from the signatures of the
// message's public functions, so Synod neither includes nor links Protobuf. Not for applications.
#pragma once

#include <concepts>
#include <cstddef>
#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <string_view>
#include <type_traits>

#include <synod/bytes.hpp>

namespace synod::protobuf_message {

// Only for decltype: the type that a member function's parameter points to.
template <class Class, class Stream>
Stream* stream_of(bool (Class::*function)(Stream*) const);
// google::protobuf::io::CodedOutputStream.
template <class T>
using CodedStream =
    std::remove_pointer_t<decltype(protobuf_message::stream_of(&T::SerializeToCodedStream))>;
// google::protobuf::io::ZeroCopyOutputStream.
template <class T>
using ZeroCopyStream =
    std::remove_pointer_t<decltype(protobuf_message::stream_of(&T::SerializeToZeroCopyStream))>;

// Whether protoc generated T, for the full or the lite runtime.
template <class T>
concept Generated = requires(T& message) {
  typename CodedStream<T>;
  typename ZeroCopyStream<T>;
  { T::default_instance() } -> std::same_as<const T&>;
  message.ParsePartialFromArray("", 0);
};

// Protobuf counts bytes in an int.
inline constexpr std::size_t kBytesMax = std::numeric_limits<int>::max();

// Throws std::runtime_error with "the Protobuf message TYPE PROBLEM".
[[noreturn]] void refuse(std::string_view type, std::string_view problem);

// What check_strings() needs to know of a field.
struct Field {
  // kOther also stands for a field that the message's type does not have.
  enum class Kind : std::uint8_t { kOther, kString, kMessage, kGroup };

  Kind kind = Kind::kOther;          // How to look into its bytes.
  std::string_view name = {};        // Lasts as long as the descriptor.
  const void* descriptor = nullptr;  // Of a message or a group.
};
// Looks up a field in a google::protobuf::Descriptor.
using FindField = Field (*)(const void* descriptor, int number);

// Returns which string of the message is not UTF-8, or that the bytes are too malformed to tell.
// Empty if all is well. Protobuf would log each such string, so clients could flood the log.
[[nodiscard]] std::string check_strings(std::span<const std::byte> bytes, const void* descriptor,
                                        FindField find);

// The FindField for google::protobuf::Descriptor.
template <class Descriptor>
[[nodiscard]] Field find_field(const void* descriptor, int number) {
  const auto* const field = static_cast<const Descriptor*>(descriptor)->FindFieldByNumber(number);
  using Known = std::remove_pointer_t<decltype(field)>;
  if (field == nullptr) return {};
  if (field->type() == Known::TYPE_STRING) return {Field::Kind::kString, field->full_name()};
  if (field->message_type() == nullptr) return {};
  return {field->type() == Known::TYPE_GROUP ? Field::Kind::kGroup : Field::Kind::kMessage,
          field->full_name(), field->message_type()};
}

// Gives Protobuf one buffer to write into. `Base` is ZeroCopyOutputStream.
template <class Base>
class SpanStream final : public Base {
 public:
  // `room` must outlive the stream, and hold at most kBytesMax.
  explicit SpanStream(std::span<std::byte> room) : room_(room) {}

  // NOLINTBEGIN(readability-identifier-naming): Protobuf chose these names.
  // Hands out all the room that is left.
  bool Next(void** first, int* size) override {
    *first = room_.data() + used_;
    *size = static_cast<int>(room_.size() - used_);
    used_ = room_.size();
    return *size > 0;
  }
  // Takes back room that was not needed.
  void BackUp(int count) override { used_ -= static_cast<std::size_t>(count); }
  // The bytes written so far.
  [[nodiscard]] std::int64_t ByteCount() const override { return static_cast<std::int64_t>(used_); }
  // NOLINTEND(readability-identifier-naming)

 private:
  std::span<std::byte> room_;
  std::size_t used_ = 0;
};

// Appends the message to `out`. Only read() tells whether it is valid.
template <Generated T>
void write(const T& message, Bytes& out) {
  const std::size_t size = message.ByteSizeLong();
  if (size > kBytesMax) refuse(message.GetTypeName(), "has 2 GiB or more");
  if (size == 0) return;
  out.resize(out.size() + size);
  SpanStream<ZeroCopyStream<T>> room({out.data() + out.size() - size, size});
  CodedStream<T> stream(&room);
  stream.SetSerializationDeterministic(true);
  message.SerializeWithCachedSizes(&stream);
  stream.Trim();
  if (stream.HadError() || static_cast<std::size_t>(room.ByteCount()) != size) {
    refuse(message.GetTypeName(), "changed while it was written");
  }
}

// Replaces `message`, or throws.
template <Generated T>
void read(std::span<const std::byte> bytes, T& message) {
  if (bytes.size() > kBytesMax) refuse(message.GetTypeName(), "has 2 GiB or more");
  // The lite runtime has no descriptors.
  if constexpr (requires { T::GetDescriptor(); }) {
    using Descriptor = std::remove_cvref_t<decltype(*T::GetDescriptor())>;
    const std::string problem = check_strings(bytes, T::GetDescriptor(), find_field<Descriptor>);
    if (!problem.empty()) refuse(message.GetTypeName(), problem);
  }
  // ParseFromArray() would log missing fields.
  const void* const first = bytes.empty() ? static_cast<const void*>("") : bytes.data();
  if (!message.ParsePartialFromArray(first, static_cast<int>(bytes.size()))) {
    refuse(message.GetTypeName(), "is malformed");
  }
  if (message.IsInitialized()) return;
  // The list of their paths can be hundreds of times as long as the message.
  constexpr std::size_t kListedUpToBytes = 1024;
  constexpr std::size_t kListMax = 200;
  std::string problem = "lacks required fields";
  if (bytes.size() <= kListedUpToBytes) {
    problem += ": " + message.InitializationErrorString().substr(0, kListMax);
  }
  refuse(message.GetTypeName(), problem);
}

}  // namespace synod::protobuf_message
