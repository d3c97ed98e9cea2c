// File: client_options.hpp
//
// Options of a synod::Client (synod/client.hpp) and of its requests.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <synod/append.hpp>
#include <synod/types.hpp>

namespace synod {

class Tls;  // synod/tls.hpp

// Which members a client uses besides those in ClientOptions::nodes. The nodes tell it where they
// serve clients (ClientPortOptions::advertise). A client of groups always learns all machines.
enum class Discovery : std::uint8_t {
  kNone,        // No others.
  kNewMembers,  // Those that join after the client has first asked a node.
  kAllMembers,  // All of them, so one address is enough to begin.
};

struct ClientOptions {
  // The client ports of the nodes, as "host:port"; at least one.
  std::vector<std::string> nodes = {};
  // The cluster's name, as in NodeOptions::cluster. Nodes of other clusters refuse the client.
  // It is required, unless `cluster_id` or `tls` names the cluster.
  std::string cluster = {};
  // The cluster's identity, as in NodeOptions::cluster_id. It also tells two clusters with one name
  // apart. 0: the client learns it from the first answer.
  ClusterId cluster_id = {};
  // The time-out of a request whose ClientRequestOptions have none.
  Duration timeout = std::chrono::seconds(10);
  // If a node does not answer for this long, the client asks the next one. The wait doubles with
  // each attempt, at most five times.
  Duration patience = std::chrono::seconds(1);
  // The cluster ends the client's session after this long without use, and then no longer
  // recognises a retry. From a second to a year.
  Duration session_timeout = std::chrono::minutes(10);
  // Requests that wait for an answer. One more fails with kOverloaded.
  std::size_t requests_max = 65'536;
  // Gets one line in words for each request that the client sends, each answer, and each node that
  // it leaves. It runs on the client's strand, and must not throw.
  std::function<void(const std::string& line)> trace = nullptr;
  // Not null: the client uses TLS, with this certificate of a user.
  std::shared_ptr<Tls> tls = nullptr;
  // The client's appends take effect in the order of their calls. Once one has failed, so do all
  // later ones: make a new client. See docs/how-to/append.md.
  bool ordered = false;
  // The client keeps a query that hangs or kills its node from reaching all the others. Set this
  // if answer() can do neither: the client then repeats every query, and queries cost less.
  bool trust_queries = false;
  // Which further members the client learns from the nodes. It keeps those in `nodes`.
  Discovery discovery = Discovery::kNewMembers;
  // Without TLS, the client uses a loopback address only if its own user or root listens there,
  // because any user can take the port of a stopped node. Set this to reach another user's node.
  bool allow_plain = false;
};

// Options of one request.
struct ClientRequestOptions {
  Duration timeout = Duration::zero();  // Zero: ClientOptions::timeout.
  // For an append: continues past the time-out until the fate of the entry is certain. The fate is
  // then unknown only if the session ends, the client is closed, or no node of its cluster is left.
  // With a key, the client retries until it has the outcome, or an error that no retry cures.
  bool until_certain = false;
  // For a query: the node answers from its own state, which may be old, without asking other nodes.
  bool stale = false;
  // For one append: of all appends of this user with this key, at most one takes effect, whichever
  // client sends them, and each gets its outcome. Take it from make_dated_key(). An append with a
  // key may be a repeat, so only the error kReused has the fate kDidNotHappen.
  std::string key = {};

  // The fate of an append that the client refuses to send.
  [[nodiscard]] Fate fate_if_refused() const {
    return key.empty() ? Fate::kDidNotHappen : Fate::kUnknown;
  }
};

SYNOD_PRINTS_NAMES(Discovery);

}  // namespace synod
