// What a command has to say: text for people, and fields for programs.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <variant>

namespace synod::tools {

struct Field {
  const char* name;
  std::variant<std::uint64_t, std::string> value;
};
using Fields = std::initializer_list<Field>;

// A command reports as it goes, because it may run for hours or end in a failed check. The names
// and values of its fields are released, as those of `synod --json`; its text is not.
class Output {
 public:
  // Results go to standard output. Complaints and progress are remarks, for standard error.
  enum class Stream : std::uint8_t { kResults, kRemarks };

  virtual ~Output() = default;

  virtual void write(Stream stream, std::string_view text) = 0;
  // Sets fields of the whole answer.
  virtual void set(Fields fields) = 0;
  // Adds an object to the answer's list of that name.
  virtual void add(const char* list, Fields fields) = 0;
  // Shows the results so far.
  virtual void flush() {}
  // Whether remarks may redraw their line.
  [[nodiscard]] virtual bool is_terminal() const { return false; }

  void print_line(std::string_view line);
  // These two format as printf() does.
  [[gnu::format(printf, 2, 3)]] void print(const char* format, ...);
  [[gnu::format(printf, 2, 3)]] void remark(const char* format, ...);
};

// As printable_text(), but it keeps newlines and tabs. All that the programs print passes through
// it. Text of a user must have lost its newlines before.
[[nodiscard]] std::string printable_lines(std::string_view text);

// Prints the text, and drops the fields.
class StandardOutput final : public Output {
 public:
  void write(Stream stream, std::string_view text) override;
  void set(Fields /*fields*/) override {}
  void add(const char* /*list*/, Fields /*fields*/) override {}
  void flush() override;
  [[nodiscard]] bool is_terminal() const override;
};

}  // namespace synod::tools
