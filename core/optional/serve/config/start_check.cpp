#include "start_check.hpp"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <iterator>
#include <set>
#include <system_error>
#include <vector>

#include <asio/ip/address.hpp>

#include <synod/listener.hpp>
#include <synod/tcp_communicator.hpp>
#include <synod/text.hpp>

namespace synod::config_detail {
namespace {

namespace fs = std::filesystem;

bool is_multicast_group(const std::string& address) {
  asio::error_code not_a_number;
  return asio::ip::make_address_v4(address.substr(0, address.find(':')), not_a_number)
      .is_multicast();
}

std::string shared_address(const std::vector<Member>& members) {
  std::set<std::string> taken;
  for (const Member& member : members) {
    if (!is_multicast_group(member.address) && !taken.insert(member.address).second)
      return member.address;
  }
  return {};
}

// Where one of the server's ports listens.
struct OwnPort {
  [[nodiscard]] std::string host() const {
    const std::string name = address.substr(0, address.rfind(':'));
    return name == "localhost" ? "127.0.0.1" : name;
  }
  [[nodiscard]] std::string port() const {
    const std::size_t first = address.find_first_not_of('0', address.rfind(':') + 1);
    return first == std::string::npos ? "" : address.substr(first);
  }
  [[nodiscard]] bool covers(const OwnPort& other) const {
    if (port().empty() || port() != other.port()) return false;
    return host() == other.host() || host().empty() || host() == "[::]" ||
           (host() == "0.0.0.0" && !other.host().starts_with('['));
  }

  std::string key;
  std::string address;
};

bool means_all_interfaces(std::string host) {
  if (host.starts_with('[')) host = host.substr(1, host.size() - 2);
  asio::error_code named;
  const asio::ip::address number = asio::ip::make_address(host, named);
  return named ? host.empty() || host == "0" : number.is_unspecified();
}

// The address of the only member is never dialled.
std::string trouble_with_addresses(const NodeOptions& node) {
  if (const std::string address = shared_address(node.members); !address.empty())
    return "two members have the address " + address;
  std::vector<Member> dialled = node.peers;
  if (node.members.size() > 1) std::ranges::copy(node.members, std::back_inserter(dialled));
  for (const Member& member : dialled) {
    const OwnPort place{"members", member.address};
    if (means_all_interfaces(place.host()) || place.port().empty())
      return "no other node can dial " + quote_text(member.address) + ": give its host and port";
  }
  return {};
}

std::string shared_port(const ServeOptions& options, const std::string& monitor) {
  std::vector<OwnPort> ports = {{"clients", options.clients},
                                {"monitor", monitor},
                                {"http.address", options.client_port.http.address}};
  if (!options.listen.empty()) {
    ports.push_back({"listen", options.listen});
  } else if (options.communicator == nullptr && !is_multicast_group(own_address(options))) {
    ports.push_back({"members", own_address(options)});
  }
  for (const OwnPort& one : ports) {
    for (const OwnPort& other : ports) {
      if (&one != &other && one.covers(other))
        return one.key + " and " + other.key + " both give this node the port " + one.port();
    }
  }
  return {};
}

std::string refusal_of_node_port(const ServeOptions& options) {
  if (!options.listen.empty()) return refusal_to_listen(options.listen);
  const std::string own = own_address(options);
  return is_multicast_group(own) ? "" : TcpCommunicator::refusal_without_tls(own);
}

std::string exposed_port(const ServeOptions& options) {
  const ClientPortOptions& port = options.client_port;
  if (options.communicator == nullptr && !options.allow_plain) {
    if (const std::string why = refusal_of_node_port(options); !why.empty())
      return "the port for nodes: " + why;
  }
  if (port.tls != nullptr) return {};
  if (const std::string why = port.allow_plain ? "" : refusal_to_listen(options.clients);
      !why.empty())
    return "clients: " + why;
  if (port.http.allow_plain.value_or(port.allow_plain)) return {};
  const std::string why = refusal_to_listen(port.http.address);
  return why.empty() ? why : "http.address: " + why;
}

// The directory need not exist yet. The result ends with a separator.
fs::path resolved(const fs::path& directory) {
  std::error_code error;
  const fs::path whole = fs::weakly_canonical(fs::absolute(directory, error), error);
  return (error ? directory : whole) / "";
}

// The same without a look at the disk, which may hang.
fs::path as_written(const fs::path& directory) {
  std::error_code ignored;
  return (fs::absolute(directory, ignored) / "").lexically_normal();
}

std::string why_not_writable(const fs::path& directory) {
  const std::string name = quote_text(directory.string());
  std::error_code error;
  const fs::file_status status = fs::status(directory, error);
  if (std::error_code ignored; error && fs::is_symlink(directory, ignored))
    return name + " is a link that leads nowhere";
  if (error) return name + ": " + error.message();
  if (!fs::is_directory(status)) return name + " is not a directory";
  if (::faccessat(AT_FDCWD, directory.c_str(), W_OK | X_OK, AT_EACCESS) == 0) return {};
  return name + ": " + std::generic_category().message(errno);
}

// A start creates the missing part of the path.
std::string trouble_with_directory(const std::string& directory) {
  std::error_code error;
  fs::path path = fs::absolute(directory, error);
  while (path.has_relative_path() &&
         fs::symlink_status(path, error).type() == fs::file_type::not_found)
    path = path.parent_path();
  return why_not_writable(path);
}

std::string trouble_with_socket(const ServeOptions& options) {
  if (options.admin.size() > kSocketPathBytesMax)
    return "the path of a socket has at most " + std::to_string(kSocketPathBytesMax) + " bytes";
  std::error_code error;
  const fs::file_status file = fs::symlink_status(options.admin, error);
  const std::string journal = options.directory.empty() ? "" : resolved(options.directory);
  if ((fs::exists(file) && !fs::is_socket(file)) ||
      journal.starts_with(resolved(options.admin).string()))
    return quote_text(options.admin) + " is not a socket: choose another path";
  const fs::path parent = fs::absolute(options.admin, error).parent_path();
  const bool comes_with_journal =
      !fs::exists(parent, error) && journal.starts_with(resolved(parent).string());
  return comes_with_journal ? "" : why_not_writable(parent);
}

}  // namespace

std::string foreseen_trouble(const ServeOptions& options, const std::string& monitor,
                             bool has_tls) {
  if (options.communicator == nullptr) {
    if (const std::string why = trouble_with_addresses(options.node); !why.empty())
      return "members: " + why;
  }
  if (std::string why = shared_port(options, monitor); !why.empty()) return why;
  const bool has_directory = !options.directory.empty();
  if (has_directory && options.storage == nullptr) {
    if (const std::string why = trouble_with_directory(options.directory); !why.empty())
      return "data_dir: " + why;
  }
  if (!options.admin.empty()) {
    if (const std::string why = trouble_with_socket(options); !why.empty()) return "admin: " + why;
  }
  const std::string& backups = options.node.backup_directory;
  if (has_directory && !backups.empty() && as_written(backups) == as_written(options.directory))
    return "backup.directory is the journal's directory: name another one";
  return has_tls ? "" : exposed_port(options);
}

}  // namespace synod::config_detail
