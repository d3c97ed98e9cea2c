#include <synod/detail/printing.hpp>

#include <algorithm>
#include <locale>
#include <ostream>
#include <sstream>

#include <synod/text.hpp>

namespace synod::printing {

void Printer::put(std::string_view text) { out_ << text; }

void Printer::add_text(std::string_view text) { put(quote_text(text)); }

void Printer::add_bytes(const std::byte* first, std::size_t size) {
  constexpr std::size_t kShownMax = 64;
  add_text({reinterpret_cast<const char*>(first), std::min(size, kShownMax)});
  if (size > kShownMax) put("... (" + std::to_string(size) + " bytes)");
}

void Printer::add_time(std::chrono::microseconds time) {
  if (time == std::chrono::microseconds::max()) return put("max");
  const auto count = time.count();
  if (count % 1'000'000 == 0) return put(std::to_string(count / 1'000'000) + "s");
  put(count % 1000 == 0 ? std::to_string(count / 1000) + "ms" : std::to_string(count) + "us");
}

void Printer::put_next_name(std::string_view& names) {
  if (!std::exchange(is_first_field_, false)) put(", ");
  const std::size_t comma = std::min(names.find(','), names.size());
  put(trim_blanks(names.substr(0, comma)));
  put("=");
  names.remove_prefix(std::min(comma + 1, names.size()));
}

// g++ and clang end the signature with "::kName]", or with a number if the value has no name.
std::string enumerator_in(std::string_view signature, std::size_t number) {
  const std::string_view last = signature.substr(signature.rfind(':') + 1);
  if (!last.starts_with('k')) return std::to_string(number);
  return std::string(last.substr(0, last.find(']')));
}

}  // namespace synod::printing

namespace synod {

// One insertion, so that the stream's width applies to the whole text, and its base to no number.
std::ostream& operator<<(printing::AnyStream stream, printing::AnyValue value) {
  std::ostringstream text;
  text.imbue(std::locale::classic());
  printing::Printer printer(text);
  value.print(printer, value.value);
  return stream.out << text.str();
}

}  // namespace synod
