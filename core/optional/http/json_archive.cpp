#include <synod/http/detail/json_archive.hpp>

#include <cxxabi.h>

#include <cstdlib>
#include <cstring>
#include <exception>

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

}  // namespace

OutputArchive::OutputArchive(Writer& writer)
    : cereal::OutputArchive<OutputArchive, cereal::AllowEmptyClassElision>(this), writer_(writer) {}
OutputArchive::~OutputArchive() = default;

InputArchive::InputArchive(Reader& reader)
    : cereal::InputArchive<InputArchive, cereal::AllowEmptyClassElision>(this), reader_(reader) {}
InputArchive::~InputArchive() = default;

void InputArchive::read_binary(void* to, std::uint64_t size) {
  const Bytes bytes = reader_.bytes();
  if (bytes.size() != size) Reader::refuse("this must have " + std::to_string(size) + " bytes");
  std::ranges::copy(bytes, static_cast<std::byte*>(to));
}

// The Itanium ABI fixes the mangled name, so all compilers on Linux agree on it.
std::string name_of_class(const std::type_info& type) {
  const std::unique_ptr<char, void (*)(void*)> demangled(
      abi::__cxa_demangle(type.name(), nullptr, nullptr, nullptr), std::free);
  const std::string whole = demangled != nullptr ? demangled.get() : "";
  const std::size_t colon = whole.rfind(':');
  std::string name = colon == std::string::npos ? whole : whole.substr(colon + 1);
  return name.find_first_of("<>[]{}()$ ") == std::string::npos ? std::move(name) : "";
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

absl::StatusOr<std::string> write_text(absl::FunctionRef<void(Writer&)> visit) {
  std::string text;
  try {
    Writer writer(text);
    visit(writer);
    writer.finish();
    return text;
  } catch (...) {
    return absl::InternalError("the value has no JSON: " + what_was_thrown());
  }
}

}  // namespace synod::json
