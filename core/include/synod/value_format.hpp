// File: value_format.hpp
//
// Formats other than cereal's, for entries, outcomes, queries, answers and pieces. Protobuf
// messages and plain bytes have one here. See docs/how-to/state.md.
#pragma once

#include <concepts>
#include <cstddef>
#include <span>

#include <synod/bytes.hpp>
#include <synod/detail/protobuf_message.hpp>

namespace synod {

// Specialise it, next to T, to give T a format:
//
//   static void write(const T& value, Bytes& out);                 // Appends to `out`.
//   static void read(std::span<const std::byte> bytes, T& value);  // `bytes` is the whole value.
//
// Both throw to refuse a value, and may run on any thread. write() must be deterministic; Synod
// reads back what it wrote, and refuses the value if that fails. read() gets bytes that may be
// hostile, and that last only for the call. It must replace all of `value`.
//
// A type that has cereal's functions keeps using these, and its ValueFormat is ignored. So declare
// them where every source file that uses the type sees them, or two files would encode it
// differently.
template <class T>
struct ValueFormat {};

// Whether ValueFormat is specialised for T.
template <class T>
concept HasValueFormat = requires(T& value, Bytes& out, std::span<const std::byte> bytes) {
  ValueFormat<T>::write(static_cast<const T&>(value), out);
  ValueFormat<T>::read(bytes, value);
};

// Plain bytes, without a length.
template <>
struct ValueFormat<Payload> {
  // Appends the bytes.
  static void write(const Payload& value, Bytes& out) { ByteWriter(out).raw(value.bytes()); }
  // Copies the bytes, so that a state that keeps them does not keep a larger buffer alive.
  static void read(std::span<const std::byte> bytes, Payload& value) {
    value = Payload::copy_of(bytes);
  }
};

// A class that protoc generated, in Protobuf's wire format.
//
// A message is invalid if it lacks a required field, is nested more than 100 levels deep, or has a
// `string` that is not UTF-8. Appending such a message fails with kInvalid, and a state that holds
// one cannot be saved in a snapshot. Synod sorts maps when it writes them, but not inside an `Any`.
// A parsed message can take much memory: at worst one nested object for every two bytes.
template <protobuf_message::Generated T>
struct ValueFormat<T> {
  // Writes maps in the order of their keys.
  static void write(const T& value, Bytes& out) { protobuf_message::write(value, out); }
  // Also refuses a missing required field, and a string that is not UTF-8.
  static void read(std::span<const std::byte> bytes, T& value) {
    protobuf_message::read(bytes, value);
  }
};

}  // namespace synod
