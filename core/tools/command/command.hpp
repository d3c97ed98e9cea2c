// The parts of the command `synod`.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include <nlohmann/json.hpp>

namespace synod::command {

using Words = std::vector<std::string>;
using Json = nlohmann::ordered_json;

struct Call {
  Words words;  // The command and its arguments.
  std::string admin;
  bool json = false;
  std::chrono::seconds timeout{60};
  std::optional<std::chrono::days> days;
  std::string connect = {};  // If not empty, it replaces `admin`.
  std::string tls = {};
  std::string group = {};  // A number. Empty: the node itself, or the host.
};

// The exit status, and the admin port's word for it.
enum Result { kOk, kFailed, kError, kUnknown };
inline constexpr const char* kResultNames[] = {"ok", "failed", "error", "unknown"};

struct Answer {
  Result result = kOk;
  std::string text = {};
  Json fields = Json::object();
};

// --- answer.cpp ---
// `line` is the admin port's answer to a command that begins with `verb`.
[[nodiscard]] Answer parse_answer(const std::string& verb, const std::string& line);
// For the pairs of such a line: splits at the spaces outside quotes, and reads a value.
[[nodiscard]] Words words_of(const std::string& text);
[[nodiscard]] Json value_of(const std::string& key, const std::string& text);
// `list` begins with the values of `keys`. Flags and pairs of the form KEY:VALUE follow.
[[nodiscard]] Json node_of(const std::string& id, const std::string& list, const Words& keys);
// Returns the exit status.
int print(const Call& call, const Answer& answer);

// --- admin.cpp ---
inline constexpr std::size_t kAnswerBytesMax = 1u << 20;
// For a command that was sent. `cause` is why no answer came.
[[nodiscard]] Answer without_answer(const std::string& cause);
[[nodiscard]] Answer ask_node(const Call& call);
[[nodiscard]] Answer wait_until_healthy(const Call& call);
[[nodiscard]] Answer found_cluster(const Call& call);

// --- groups.cpp ---
// `synod groups …`
[[nodiscard]] Answer run_groups(const Call& call);

// --- remote.cpp ---
// `request` is a line that begins with `verb`, with its newline.
[[nodiscard]] Answer ask_over_tls(const Call& call, const std::string& verb,
                                  const std::string& request);

// --- cert.cpp ---
[[nodiscard]] Answer run_cert(const Call& call);
[[nodiscard]] Answer run_password(const Call& call);

// --- programs.cpp ---
// Whether this verb is also a program of its own. Such a verb reads its own flags.
[[nodiscard]] bool has_own_program(const std::string& verb);
// Calls the function behind that program, and prints its answer. Returns the exit status.
[[nodiscard]] int run_program(const Call& call);

// --- help.cpp ---
[[nodiscard]] std::string overview();
// Empty if no command begins with `verb`.
[[nodiscard]] std::string help_on(const std::string& verb);
[[nodiscard]] std::string manual();
[[nodiscard]] std::string completion();

}  // namespace synod::command
