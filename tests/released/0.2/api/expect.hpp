// Checks, addresses and a scratch directory. A failed check ends the program with status 1.
#pragma once

#include <chrono>
#include <cstdint>
#include <cstdlib>
#include <filesystem>
#include <iostream>
#include <string>
#include <thread>
#include <utility>

#include <absl/status/statusor.h>
#include <unistd.h>

using namespace std::chrono_literals;

[[noreturn]] inline void fail(const char* file, int line, const std::string& what) {
  std::cerr << file << ':' << line << ": " << what << std::endl;
  std::_Exit(1);
}
inline void value_of(const char* file, int line, const absl::Status& status) {
  if (!status.ok()) fail(file, line, std::string(status.message()));
}
template <class T>
T value_of(const char* file, int line, absl::StatusOr<T> result) {
  value_of(file, line, result.status());
  return *std::move(result);
}

#define SYNOD_EXPECT(...) ((__VA_ARGS__) ? void() : fail(__FILE__, __LINE__, #__VA_ARGS__))
// The value of a Status or StatusOr that must be Ok.
#define SYNOD_MUST(...) value_of(__FILE__, __LINE__, __VA_ARGS__)
// The condition must hold within 30 seconds.
#define SYNOD_SOON(...)                                                  \
  for (int tries = 0; !(__VA_ARGS__); std::this_thread::sleep_for(10ms)) \
    if (++tries > 3000) fail(__FILE__, __LINE__, "never true: " #__VA_ARGS__)

inline std::uint16_t port(int offset) {
  const char* const first = std::getenv("COMPAT_FIRST_PORT");
  return static_cast<std::uint16_t>((first != nullptr ? std::atoi(first) : 23900) + offset);
}
inline std::string address(int offset) { return "127.0.0.1:" + std::to_string(port(offset)); }

// Also ends a program that hangs.
class Scratch {
 public:
  Scratch() : path_((std::filesystem::temp_directory_path() / "synod-compat-XXXXXX").string()) {
    SYNOD_EXPECT(::mkdtemp(path_.data()) != nullptr);
    ::alarm(180);
  }
  ~Scratch() { std::filesystem::remove_all(path_); }
  std::string operator/(const std::string& name) const { return path_ + "/" + name; }

 private:
  std::string path_;
};
