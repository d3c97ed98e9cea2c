// File: json_protobuf.hpp
//
// Gives Protobuf messages Protobuf's own JSON. Include it before you call synod::http_for() for a
// state that has such messages, and link Protobuf. Messages of the lite runtime have no JSON, so
// they pass as bytes.
#pragma once

#include <stdexcept>
#include <string>
#include <string_view>

#include <google/protobuf/message.h>
#include <google/protobuf/util/json_util.h>

#include <synod/json_format.hpp>

namespace synod {

// A class that protoc generated, for the full runtime.
template <std::derived_from<google::protobuf::Message> T>
struct JsonFormat<T> {
  // Leaves out the fields that have their default, as Protobuf does.
  static std::string write(const T& value) {
    std::string text;
    const auto status = google::protobuf::util::MessageToJsonString(value, &text);
    if (!status.ok()) throw std::runtime_error(status.ToString());
    return text;
  }
  // Refuses an unknown field.
  static void read(std::string_view text, T& value) {
    value.Clear();
    const auto status = google::protobuf::util::JsonStringToMessage(std::string(text), &value);
    if (!status.ok()) throw std::runtime_error(std::string(status.message()));
  }
};

}  // namespace synod
