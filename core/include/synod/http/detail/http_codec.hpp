// File: http_codec.hpp
//
// All that the port for HTTP knows of the type of a state. Not for applications: they use
// synod/http.hpp.
#pragma once

#include <cstddef>
#include <memory>
#include <span>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <typeinfo>
#include <utility>
#include <vector>

#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/http/detail/json_archive.hpp>

namespace synod::http_detail {

// Turns JSON into the bytes of a value, or throws. It is null for a type of plain bytes.
using FromJson = void (*)(json::Reader& reader, Bytes& out);
// The reverse.
using ToJson = void (*)(std::span<const std::byte> bytes, json::Writer& writer);

// The FromJson of T.
template <class T>
[[nodiscard]] FromJson from_json_of() {
  if constexpr (json::PlainBytes<T>) {
    json::check_plain_bytes<T>();
    return nullptr;
  } else {
    return [](json::Reader& reader, Bytes& out) {
      T value{};
      json::read(reader, value);
      reader.finish();
      write_value(value, out);
    };
  }
}

// The ToJson of T.
template <class T>
[[nodiscard]] ToJson to_json_of() {
  if constexpr (json::PlainBytes<T>) {
    json::check_plain_bytes<T>();
    return nullptr;
  } else {
    return [](std::span<const std::byte> bytes, json::Writer& writer) {
      T value{};
      if (const std::string wrong = decode_value(bytes, value); !wrong.empty())
        throw std::runtime_error(wrong);
      json::write(value, writer);
    };
  }
}

// The functions for one type of state.
struct Codec {
  const std::type_info* service_type = nullptr;  // Its NodeService.
  // A service lives only during a call, but its copy may stay. Requires: it has that type.
  std::unique_ptr<UntypedService> (*copy)(const ClientService&) = nullptr;
  FromJson entry = nullptr;      // For an append.
  ToJson outcome = nullptr;      // For an append.
  ToJson followed = nullptr;     // For an entry of the feed.
  bool answers_queries = false;  // Otherwise the next two are null.
  FromJson query = nullptr;      // For a query.
  // For the answer to the query with these bytes.
  ToJson (*answer)(std::span<const std::byte> query) = nullptr;
};

// The ToJson of the answer to a query. The node refuses a query that does not decode.
template <class S>
[[nodiscard]] ToJson to_json_of_answer([[maybe_unused]] std::span<const std::byte> bytes) {
  typename S::Query query{};
  if (AnswersByKind<S> && !decode_value(bytes, query).empty()) return nullptr;
  return with_asked<S>(query, []<class Asked>(const Asked& /*asked*/) {
    return to_json_of<OrSilence<typename AnswerOf<S, Asked>::Type>>();
  });
}

// The Codec of the state S.
template <class S>
[[nodiscard]] Codec codec_of() {
  Codec codec{
      .service_type = &typeid(NodeService<S>),
      .copy = [](const ClientService& service) -> std::unique_ptr<UntypedService> {
        return std::make_unique<NodeService<S>>(static_cast<const NodeService<S>&>(service));
      },
      .entry = from_json_of<EntryOf<S>>(),
      .outcome = to_json_of<OutcomeValue<S>>(),
      .followed = to_json_of<EntryOf<S>>(),
      .answers_queries = AnswersQueries<S>};
  if constexpr (AnswersQueries<S>) {
    codec.query = from_json_of<typename S::Query>();
    codec.answer = &to_json_of_answer<S>;
  }
  return codec;
}

// Sets HttpOptions::protocol.
[[nodiscard]] HttpOptions with_codecs(HttpOptions options, std::vector<Codec> codecs);

}  // namespace synod::http_detail
