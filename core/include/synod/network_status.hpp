// File: network_status.hpp
//
// What a communicator reports about its connections.
#pragma once

#include <array>
#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <vector>

#include <synod/types.hpp>

namespace synod {

// Why a connection was refused.
enum class RefusalReason : std::uint8_t {
  kNoCertificate,       // The peer showed neither a certificate nor a login.
  kForeignCertificate,  // It is too weak, or no trusted authority has issued it for this use.
  kExpiredCertificate,  // Or not valid yet.
  kWrongName,           // It names a peer that this port does not accept, or a password is wrong.
  kByPeer,              // The other side refused this node.
  kStranger,            // Another protocol, version, cluster or local user, or an id in use.
  kFull,                // A client port has too many connections, or has closed a stalled one.
  kOverloaded,          // A client port has had no room for a request, and has refused only that.
};
inline constexpr std::array<std::string_view, 8> kRefusalNames = {"no_certificate",
                                                                  "foreign_certificate",
                                                                  "expired_certificate",
                                                                  "wrong_name",
                                                                  "by_peer",
                                                                  "stranger",
                                                                  "full",
                                                                  "overloaded"};

struct RefusalCounts {
  std::array<std::uint64_t, kRefusalNames.size()> counts = {};
  std::uint64_t& operator[](RefusalReason why) { return counts[static_cast<std::size_t>(why)]; }
  std::uint64_t operator[](RefusalReason why) const {
    return counts[static_cast<std::size_t>(why)];
  }
  SYNOD_PRINTED(counts);
};

// A certificate names either a node or a user of one cluster.
struct CertificateName {
  std::string cluster = {};  // As in NodeOptions::cluster.
  NodeId node = {};          // 0 for a user.
  std::string user = {};     // Empty for a node.
  friend bool operator==(const CertificateName&, const CertificateName&) = default;
  SYNOD_PRINTED(cluster, node, user);
};

struct TlsStatus {
  CertificateName name;
  // When the certificate in use, or one of its issuers, expires.
  std::chrono::sys_seconds expires;
  // Why the process cannot use the present files, and keeps the earlier ones. Empty if it can.
  std::string problem;
  SYNOD_PRINTED(name, expires, problem);
};

// In bytes of frames, without the overhead of TLS.
struct PeerTraffic {
  NodeId id;
  std::uint64_t sent = 0;
  std::uint64_t received = 0;
  std::uint64_t queued = 0;
  // How often the peer has fallen silent on an open connection, so that this node dialled again.
  std::uint64_t redials = 0;
  SYNOD_PRINTED(id, sent, received, queued, redials);
};

struct NetworkStatus {
  std::vector<PeerTraffic> peers;
  RefusalCounts refusals;
  std::uint64_t messages_dropped = 0;  // The queue to their receiver was full.
  std::optional<TlsStatus> tls;        // Empty without TLS.
  std::string listens_at = {};         // The address that is bound; empty if there is none.
  SYNOD_PRINTED(peers, refusals, messages_dropped, tls, listens_at);
};

SYNOD_PRINTS_NAMES(RefusalReason);

}  // namespace synod
