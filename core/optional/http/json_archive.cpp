#include <synod/http/detail/json_archive.hpp>

#include <cxxabi.h>

#include <algorithm>
#include <cstdlib>
#include <exception>
#include <new>
#include <stdexcept>

#include <absl/strings/ascii.h>
#include <absl/strings/str_split.h>

namespace synod::json {
namespace {

// Call it in a handler of an exception.
std::string what_was_thrown() {
  try {
    throw;
  } catch (const std::exception& failure) {
    return failure.what();
  } catch (...) {
    return "a function of the value has refused it";
  }
}

// The Itanium ABI fixes the mangled name, so all compilers on Linux agree on it.
std::string whole_name_of(const std::type_info& type) {
  const std::unique_ptr<char, void (*)(void*)> demangled(
      abi::__cxa_demangle(type.name(), nullptr, nullptr, nullptr), std::free);
  return demangled != nullptr ? demangled.get() : "";
}

}  // namespace

OutputArchive::OutputArchive(Writer& writer)
    : cereal::OutputArchive<OutputArchive, cereal::AllowEmptyClassElision>(this), writer_(writer) {}
OutputArchive::~OutputArchive() = default;

std::vector<Field> OutputArchive::fields_of(NewValue value,
                                            absl::FunctionRef<void(OutputArchive&)> visit) {
  std::vector<Field> fields;
  std::string no_text;
  Writer unused(no_text);
  OutputArchive archive(unused);
  archive.fields_ = &fields;
  archive.listed_ = value;
  visit(archive);
  return fields;
}

void OutputArchive::length(std::uint64_t elements) {
  if (fields_ == nullptr) return writer_.length(elements);
  fields_->emplace_back();
}

void OutputArchive::any_field(const char* name, const void* value, const FieldType& type) {
  if (fields_ == nullptr) {
    writer_.enter(name);
    type.write(*this, value);
    return writer_.leave();
  }
  const auto write_default = [&](Writer& writer) {
    OutputArchive archive(writer);
    type.write(archive, value);
  };
  fields_->push_back({.name = name != nullptr ? name : "",
                      .describe = type.describe,
                      .may_be_omitted = type.may_be_empty || listed_.contains(value),
                      .default_text = write_text(write_default).value_or("")});
}

InputArchive::InputArchive(Reader& reader)
    : cereal::InputArchive<InputArchive, cereal::AllowEmptyClassElision>(this), reader_(reader) {}
InputArchive::~InputArchive() = default;

std::string name_of_class(const std::type_info& type) {
  const std::string whole = whole_name_of(type);
  const std::size_t colon = whole.rfind(':');
  std::string name = colon == std::string::npos ? whole : whole.substr(colon + 1);
  return name.find_first_of("<>[]{}()$ ") == std::string::npos ? std::move(name) : "";
}

std::string title_of_class(const std::type_info& type) {
  std::string title = name_of_class(type);
  if (!title.empty()) return title;
  const std::vector<std::string> words =
      absl::StrSplit(whole_name_of(type), absl::ByAnyChar(":<>, "), absl::SkipEmpty());
  // Namespaces and the standard's types begin with a small letter.
  for (const std::string& word : words) title += absl::ascii_isupper(word[0]) ? word : "";
  return title;
}

std::vector<std::string> distinct_names(std::vector<std::string> names) {
  for (auto name = names.begin(); name != names.end(); ++name) {
    if (name->empty() || std::find(names.begin(), name, *name) != name)
      *name = std::to_string(name - names.begin());
  }
  return names;
}

std::optional<Mistake> read_text(std::string_view text, absl::FunctionRef<void(Reader&)> visit) {
  Reader reader;
  try {
    reader.parse(text);
    visit(reader);
    reader.finish();
    return std::nullopt;
  } catch (...) {
    return Mistake{reader.path(), what_was_thrown()};
  }
}

absl::StatusOr<std::string> write_text(absl::FunctionRef<void(Writer&)> visit,
                                       std::size_t bytes_max) {
  std::string text;
  try {
    Writer writer(text, bytes_max);
    visit(writer);
    writer.finish();
    return text;
  } catch (const std::length_error& failure) {
    return absl::ResourceExhaustedError(failure.what());
  } catch (const std::bad_alloc&) {
    std::string().swap(text);  // The error needs memory too.
    return absl::ResourceExhaustedError("there is no memory for the JSON");
  } catch (...) {
    return absl::InternalError("the value has no JSON: " + what_was_thrown());
  }
}

}  // namespace synod::json
