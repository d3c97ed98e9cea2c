#include "start_check.hpp"

#include <filesystem>
#include <set>
#include <system_error>

#include <asio/ip/address_v4.hpp>

#include <synod/listener.hpp>

namespace synod::config_detail {
namespace {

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

// The directories need not exist yet.
bool is_same_directory(const std::string& one, const std::string& other) {
  namespace fs = std::filesystem;
  const auto resolved = [](const std::string& path) {
    std::error_code error;
    const fs::path whole = fs::weakly_canonical(fs::absolute(path, error), error);
    return (error ? fs::path(path) : whole) / "";
  };
  return !one.empty() && !other.empty() && resolved(one) == resolved(other);
}

}  // namespace

std::string foreseen_trouble(const ServeOptions& options) {
  const std::string address = shared_address(options.node.members);
  if (!address.empty() && options.communicator == nullptr)
    return "members: two members have the address " + address;
  if (options.admin.size() > kSocketPathBytesMax)
    return "admin: the path of a socket has at most " + std::to_string(kSocketPathBytesMax) +
           " bytes";
  if (is_same_directory(options.node.backup_directory, options.directory))
    return "backup.directory is the journal's directory: name another one";
  return {};
}

}  // namespace synod::config_detail
