// File: http_codec.hpp
//
// All that the port for HTTP knows of the type of a state. Not for applications: they use
// synod/http.hpp.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <stdexcept>
#include <string>
#include <type_traits>
#include <typeinfo>
#include <utility>
#include <variant>
#include <vector>

#include <synod/client.hpp>
#include <synod/client_port.hpp>
#include <synod/http/detail/json_archive.hpp>

namespace synod::http_detail {

// Turns JSON into the bytes of a value, or throws. It is null for a type of plain bytes.
using FromJson = void (*)(json::Reader& reader, Bytes& out);
// The status that the state names for an error, which may be any number. It is empty for a success.
using NamedStatus = std::optional<std::int64_t>;
// The reverse of a FromJson.
using ToJson = NamedStatus (*)(std::span<const std::byte> bytes, json::Writer& writer);

// One type of outcome or answer. For plain bytes, all its functions are null.
struct Reply {
  ToJson write = nullptr;          // It writes only one side of a std::expected.
  json::Describe value = nullptr;  // Of a success.
  json::Describe error = nullptr;  // It is null unless the type is a std::expected.
};

// One path that takes an entry or a query.
struct Operation {
  std::string kind;                  // The last part of the path; empty if it takes every kind.
  FromJson read = nullptr;           // It makes the bytes of a whole entry or query.
  json::Describe request = nullptr;  // It is null if `read` is.
  std::vector<Reply> replies;        // One, or else one for each kind of query.
};

// The functions for one type of state.
struct Codec {
  const std::type_info* service_type = nullptr;  // Its NodeService.
  // A service lives only during a call, but its copy may stay. Requires: it has that type.
  std::unique_ptr<UntypedService> (*copy)(const ClientService&) = nullptr;
  std::string title;                    // The name of the state's class.
  StateVersion version = 0;             // The newest one.
  std::vector<Operation> appends = {};  // The first one takes every kind.
  std::vector<Operation> queries = {};  // Likewise. It is empty if the state answers none.
  ToJson followed = nullptr;            // For an entry of the feed.
  // Which of several replies belongs to the query with these bytes.
  std::size_t (*place_of_query)(std::span<const std::byte> query) = nullptr;
};

// --- Replies -------------------------------------------------------------------------------------

// Throws if the bytes are no T.
template <class T>
[[nodiscard]] T value_in(std::span<const std::byte> bytes) {
  T value{};
  if (const std::string wrong = decode_value(bytes, value); !wrong.empty())
    throw std::runtime_error(wrong);
  return value;
}

// Whether T is a std::expected whose two sides make different responses.
template <class T>
concept HasTwoSides = json::is_a<T, std::expected> && !HasJsonFormat<T>;

// Returns 0 if the error names no status. It is not constant, so that any http_status() is found.
template <class Error>
[[nodiscard]] std::int64_t status_named_by([[maybe_unused]] Error& error) {
  if constexpr (requires { error.http_status(); }) {
    return static_cast<std::int64_t>(error.http_status());
  } else if constexpr (requires { http_status(error); }) {
    return static_cast<std::int64_t>(http_status(error));
  } else if constexpr (json::is_a<Error, std::variant>) {
    return std::visit([](auto& kind) { return http_detail::status_named_by(kind); }, error);
  } else if constexpr (std::is_enum_v<Error>) {
    return static_cast<std::int64_t>(error);
  } else {
    return 0;
  }
}

// Writes a result, or the side that it holds.
template <class T>
// NOLINTNEXTLINE(performance-unnecessary-value-param): status_named_by() needs a mutable error.
[[nodiscard]] NamedStatus write_result(T result, json::Writer& writer) {
  if constexpr (HasTwoSides<T>) {
    if (!result.has_value()) {
      json::write(result.error(), writer);
      return http_detail::status_named_by(result.error());
    }
    json::write(call_or_silence([&result]() -> decltype(auto) { return *result; }), writer);
  } else {
    json::write(result, writer);
  }
  return std::nullopt;
}

// The Reply for a function that gives a T to write_result().
template <class T>
[[nodiscard]] Reply reply_by(ToJson write) {
  if constexpr (HasTwoSides<T>) {
    return {write, &json::describe<OrSilence<typename T::value_type>>,
            &json::describe<typename T::error_type>};
  } else {
    return {write, &json::describe<T>};
  }
}

// The Reply for an outcome or an answer of the type T.
template <class T>
[[nodiscard]] Reply reply_of() {
  if constexpr (json::PlainBytes<T>) {
    json::check_plain_bytes<T>();
    return {};
  } else {
    return reply_by<T>([](std::span<const std::byte> bytes, json::Writer& writer) {
      return http_detail::write_result(value_in<T>(bytes), writer);
    });
  }
}

// Whether a kind of entry is a typed command whose result can be sent.
template <class Kind, class S>
concept SendsResult = CommandFor<Kind, S> &&
                      (std::is_void_v<typename Kind::Result> ||
                       HasJsonFormat<typename Kind::Result> || Serializable<typename Kind::Result>);

// The ToJson that writes the result of a typed command, given the bytes of its outcome.
template <class S, class Kind>
[[nodiscard]] NamedStatus write_projected(std::span<const std::byte> bytes, json::Writer& writer) {
  using Result = Kind::Result;
  const auto outcome = value_in<OutcomeValue<S>>(bytes);
  const auto project = [&outcome] { return static_cast<Result>(Kind::project(outcome)); };
  return http_detail::write_result<OrSilence<Result>>(call_or_silence(project), writer);
}

// The Reply to a kind of entry: what async_append() would give for it.
template <class S, class Kind>
[[nodiscard]] Reply reply_to_entry() {
  if constexpr (SendsResult<Kind, S>) {
    return reply_by<OrSilence<typename Kind::Result>>(&write_projected<S, Kind>);
  } else {
    return reply_of<OutcomeValue<S>>();
  }
}

// --- Operations ----------------------------------------------------------------------------------

// The operation whose body is a whole T.
template <class T>
[[nodiscard]] Operation whole_operation(std::vector<Reply> replies) {
  if constexpr (json::PlainBytes<T>) {
    json::check_plain_bytes<T>();
    return {"", nullptr, nullptr, std::move(replies)};
  } else {
    const FromJson read = [](json::Reader& reader, Bytes& out) {
      T value{};
      json::read(reader, value);
      reader.finish();
      write_value(value, out);
    };
    return {"", read, &json::describe<T>, std::move(replies)};
  }
}

// The FromJson for a body that is one alternative of the variant T.
template <class T, std::size_t kPlace>
void read_kind(json::Reader& reader, Bytes& out) {
  T value(std::in_place_index<kPlace>);
  json::read(reader, std::get<kPlace>(value));
  reader.finish();
  write_value(value, out);
}

// The operation for a whole T, and one for each kind if it is a variant. `reply_to` gives the Reply
// for the std::type_identity of a kind.
template <class T, class ReplyTo>
[[nodiscard]] std::vector<Operation> operations_of(std::vector<Reply> replies,
                                                   [[maybe_unused]] ReplyTo reply_to) {
  std::vector<Operation> all = {whole_operation<T>(std::move(replies))};
  if constexpr (json::is_a<T, std::variant> && !HasJsonFormat<T> && !json::PlainBytes<T>) {
    [&]<std::size_t... kPlaces>(std::index_sequence<kPlaces...>) {
      (all.push_back({json::Form<T>::names()[kPlaces],
                      &read_kind<T, kPlaces>,
                      &json::describe<std::variant_alternative_t<kPlaces, T>>,
                      {reply_to(std::type_identity<std::variant_alternative_t<kPlaces, T>>())}}),
       ...);
    }(std::make_index_sequence<std::variant_size_v<T>>());
  }
  return all;
}

// Sets what a codec knows of the queries of S.
template <class S>
void add_queries(Codec& codec) {
  using Query = S::Query;
  const auto reply_to = []<class Kind>(std::type_identity<Kind> /*kind*/) {
    return reply_of<OrSilence<typename AnswerOf<S, Kind>::Type>>();
  };
  std::vector<Reply> replies;
  if constexpr (AnswersByKind<S>) {
    [&]<class... Kinds>(std::type_identity<std::variant<Kinds...>> /*query*/) {
      replies = {reply_to(std::type_identity<Kinds>())...};
    }(std::type_identity<Query>());
    codec.place_of_query = [](std::span<const std::byte> bytes) {
      Query query{};
      return decode_value(bytes, query).empty() ? query.index() : std::size_t{0};
    };
  } else {
    replies = {reply_to(std::type_identity<Query>())};
  }
  codec.queries = operations_of<Query>(std::move(replies), reply_to);
}

// The Codec of the state S.
template <class S>
[[nodiscard]] Codec codec_of() {
  Codec codec{
      .service_type = &typeid(NodeService<S>),
      .copy = [](const ClientService& service) -> std::unique_ptr<UntypedService> {
        return std::make_unique<NodeService<S>>(static_cast<const NodeService<S>&>(service));
      },
      .title = json::title_of_class(typeid(S)),
      .version = versions_of<S>().newest.state};
  codec.appends = operations_of<EntryOf<S>>(
      {reply_of<OutcomeValue<S>>()},
      []<class Kind>(std::type_identity<Kind> /*kind*/) { return reply_to_entry<S, Kind>(); });
  if constexpr (!json::PlainBytes<EntryOf<S>>) {
    codec.followed = [](std::span<const std::byte> bytes, json::Writer& writer) {
      json::write(value_in<EntryOf<S>>(bytes), writer);
      return NamedStatus();
    };
  }
  if constexpr (AnswersQueries<S>) add_queries<S>(codec);
  return codec;
}

// Sets HttpOptions::protocol.
[[nodiscard]] HttpOptions with_codecs(HttpOptions options, std::vector<Codec> codecs);

}  // namespace synod::http_detail
