// Takes the arguments of a command apart. Each function throws a Mistake if they are wrong.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace console {

inline constexpr std::size_t kValueBytesMax = 4096;

class Words {
 public:
  explicit Words(std::string_view line);

  // What the errors show, such as "crash ID".
  void set_usage(std::string usage) { usage_ = std::move(usage); }
  [[nodiscard]] bool is_empty() const { return rest_.empty(); }

  // The next word in lower case.
  [[nodiscard]] std::string keyword();
  // The next word must be digits. The result is nothing if the number is too large.
  [[nodiscard]] std::optional<std::uint64_t> number();
  [[nodiscard]] std::string word_as_value();
  [[nodiscard]] std::string rest_as_value();
  void expect_end() const;
  [[noreturn]] void refuse(const std::string& why) const;

 private:
  [[nodiscard]] std::string_view take(std::size_t bytes);
  [[nodiscard]] std::string_view word();

  std::string_view rest_;  // Without blanks at either end.
  std::string usage_;
};

}  // namespace console
