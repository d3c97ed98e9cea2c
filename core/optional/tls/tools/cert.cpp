// synod cert: an authority, and certificates for nodes and users. Also synod password.
#include "tools/command/command.hpp"

#ifdef SYNOD_HAS_TLS

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <filesystem>
#include <span>
#include <system_error>

#include <absl/strings/numbers.h>
#include <absl/time/time.h>

#include <synod/authority.hpp>
#include <synod/text.hpp>

#include "serve/config/typed_text.hpp"

namespace synod::command {
namespace {

constexpr std::chrono::days kLifetime(36500);  // A hundred years.

Answer failed(const absl::Status& status) { return {kFailed, std::string(status.message())}; }

std::string flaw_in_new_path(const std::string& path) {
  return path.empty() ? "has an empty name" : typed_text::flaw_in_path(path);
}

Answer create_authority(const Call& call) {
  const std::string& directory = call.words[2];
  if (const std::string flaw = flaw_in_new_path(directory); !flaw.empty())
    return {kError, "the directory " + flaw};
  if (const std::string flaw = typed_text::flaw_in_name(call.words[3]); !flaw.empty())
    return {kError, "the cluster's name " + flaw};
  const auto made = Authority::create(directory, call.words[3], call.days.value_or(kLifetime));
  if (!made.ok()) return failed(made.status());
  return {kOk,
          "created an authority in " + directory + ". Keep its ca.key secret, and off the nodes",
          {{"directory", directory}, {"cluster", made->cluster()}}};
}

Answer create_cluster_file(const Call& call) {
  const std::string& file = call.words[2];
  const std::string public_file = std::filesystem::path(file).replace_extension(".crt").string();
  if (const std::string flaw = flaw_in_new_path(file); !flaw.empty())
    return {kError, "the file " + flaw};
  if (file == public_file)
    return {kError, "the ending .crt is for the public file: end the secret file with .pem"};
  if (const std::string flaw = typed_text::flaw_in_name(call.words[3]); !flaw.empty())
    return {kError, "the cluster's name " + flaw};
  const auto made =
      Authority::create_file(file, public_file, call.words[3], call.days.value_or(kLifetime));
  if (!made.ok()) return failed(made.status());
  return {kOk,
          "created " + file + ". Keep it secret, copy it to each node, and start them with --tls " +
              file + "\ncreated " + public_file +
              ". It is public, and lets clients check the nodes",
          {{"file", file}, {"public_file", public_file}, {"cluster", made->cluster()}}};
}

Answer check_certificates(std::span<const std::string> directories) {
  Answer answer;
  for (const std::string& directory : directories) {
    const auto loaded = load_tls(TlsFiles::in(directory));
    if (!loaded.ok()) return failed(loaded.status());
    const TlsStatus status = (*loaded)->status();
    const std::string expires = absl::FormatTime(
        "%Y-%m-%dT%H:%M:%SZ", absl::FromUnixSeconds(status.expires.time_since_epoch().count()),
        absl::UTCTimeZone());
    if (!answer.text.empty()) answer.text += '\n';
    answer.text += directory + ": " + describe(status.name) + ", valid until " + expires;
    Json one = {{"directory", directory}, {"cluster", status.name.cluster}, {"expires", expires}};
    status.name.user.empty() ? one["node"] = status.name.node.value()
                             : one["user"] = status.name.user;
    answer.fields["certificates"].push_back(std::move(one));
  }
  return answer;
}

Answer issue_certificates(const Call& call) {
  const std::string& kind = call.words[1];
  const auto authority = Authority::open(call.words[2]);
  if (!authority.ok()) return failed(authority.status());
  std::filesystem::path parent = call.words[2];
  if (TlsFiles::in(call.words[2]).key == call.words[2]) parent.remove_filename();
  std::vector<CertificateName> names;
  Words directories;
  for (const std::string& word : std::span(call.words).subspan(3)) {
    std::uint64_t id = 0;
    if (kind == "node" && (!absl::SimpleAtoi(word, &id) || id == 0))
      return {kError, "a node id is a number above 0, not \"" + word + '"'};
    if (word.empty() || word.find_first_of("/,") != word.npos)
      return {kError, "a user's name must not be empty or contain a slash or a comma"};
    if (const std::string flaw = kind == "user" ? typed_text::flaw_in_name(word) : "";
        !flaw.empty())
      return {kError, "the name " + quote_text(word) + ' ' + flaw};
    names.push_back({authority->cluster(), NodeId(id), id == 0 ? word : ""});
    directories.push_back((parent / (kind + "-" + (id == 0 ? word : std::to_string(id)))).string());
  }
  for (std::size_t i = 0; i < names.size(); ++i) {
    const absl::Status issued =
        authority->issue(names[i], call.days.value_or(kLifetime), directories[i]);
    if (!issued.ok()) return failed(issued);
  }
  return check_certificates(directories);
}

}  // namespace

Answer run_cert(const Call& call) {
  const Words& words = call.words;
  if (words.size() == 4 && words[1] == "cluster") return create_cluster_file(call);
  if (words.size() == 4 && words[1] == "init") return create_authority(call);
  if (words.size() >= 4 && (words[1] == "node" || words[1] == "user"))
    return issue_certificates(call);
  if (words.size() >= 3 && words[1] == "check")
    return check_certificates(std::span(words).subspan(2));
  return {kError, "wrong arguments\n\n" + help_on("cert")};
}

Answer run_password(const Call& call) {
  if (call.words.size() != 2) return {kError, "wrong arguments\n\n" + help_on("password")};
  const std::string& path = call.words[1];
  if (const std::string flaw = flaw_in_new_path(path); !flaw.empty())
    return {kError, "the file " + flaw};
  const auto password = generate_password();
  if (!password.ok()) return failed(password.status());
  errno = ENOSPC;  // For a short write.
  const int file = ::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  const bool is_written =
      file >= 0 && ::write(file, password->data(), password->size()) == std::ssize(*password) &&
      ::fsync(file) == 0;
  const std::string error = std::generic_category().message(errno);
  if (file >= 0) ::close(file);
  if (file >= 0 && !is_written) ::unlink(path.c_str());
  if (!is_written) return {kFailed, "cannot create " + path + ": " + error};
  const std::string hash = hash_password(*password);
  return {kOk, hash, {{"hash", hash}}};
}

}  // namespace synod::command

#else

synod::command::Answer synod::command::run_cert(const Call& /*call*/) {
  return {kFailed, "this program lacks TLS: build it with -DSYNOD_TLS=ON"};
}

synod::command::Answer synod::command::run_password(const Call& call) { return run_cert(call); }

#endif
