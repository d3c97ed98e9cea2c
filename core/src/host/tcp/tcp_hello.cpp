#include "host/tcp/tcp_hello.hpp"

#include <synod/bytes.hpp>
#include <synod/checksum.hpp>
#include <synod/detail/check.hpp>
#include <synod/wire.hpp>

#include <algorithm>

namespace synod::tcp_detail {
namespace {

constexpr const char* kUnlessDead =
    ". If the earlier process has died, do nothing: its connection times out within seconds";

// "SynH", "SynS", "SynT", "SynF", "SynR": one for each verdict.
constexpr std::array<std::uint32_t, 5> kMagic = {0x486e'7953, 0x536e'7953, 0x546e'7953, 0x466e'7953,
                                                 0x526e'7953};
constexpr std::size_t kSummedBytes = kHelloBytes - sizeof(std::uint32_t);

}  // namespace

std::string describe_stranger(const Hello& self, const Hello& other, ClusterId foreign,
                              const std::string& address, NodeId expected) {
  if (other.session == self.session) {
    if (expected == NodeId()) return {};  // The dialling end reports it.
    return "the address " + address + ", listed for node " + to_string(expected) +
           ", is the address of this node, node " + to_string(self.id) + ". If node " +
           to_string(expected) +
           " no longer exists, remove it from the members. Otherwise correct the address, or "
           "restart this node with the right id";
  }
  if (expected != NodeId() && expected != other.id) {
    return "the address " + address + " of node " + to_string(expected) + " leads to node " +
           to_string(other.id) +
           ": correct the address in this node's list, or the name server's record";
  }
  const std::string who = "node " + to_string(other.id) + " at " + address;
  if (other.id == self.id) {
    return who +
           " has the same id as this node: stop one of the two. If you want two nodes, give one of "
           "them another id and an empty directory";
  }
  if (other.verdict == Verdict::kTwin && foreign != ClusterId()) {
    return who + " belongs to cluster " + to_string(foreign) +
           ", where another process runs as node " + to_string(self.id) +
           ": if this node is to replace that process, stop that process first; otherwise " +
           "correct the address of node " + to_string(other.id) + " in this node's list";
  }
  if (other.verdict == Verdict::kTwin) {
    return "two processes run as node " + to_string(self.id) +
           ": this one, and another one to which " + who +
           " is connected. Stop one of the two processes, or give it another id. If the two "
           "belong to two clusters, correct the addresses in the nodes' lists instead" +
           kUnlessDead;
  }
  if (other.verdict == Verdict::kFull) {
    return who + " refuses this node: too many non-members are connected to it; stop some of them";
  }
  if (foreign != ClusterId()) {
    const std::string both = who + " belongs to cluster " + to_string(foreign) +
                             ", but this node to cluster " + to_string(self.cluster);
    const std::string how =
        "If they should be one cluster, one of the two was founded by mistake, for instance while "
        "volumes were missing: read the state of both, and delete nothing before you know which "
        "one has your data. After a recovery that replaces the old cluster, start its node with an "
        "empty directory and the new id";
    return expected == NodeId()
               ? both +
                     ". It called this node, which refused it. If its directory is empty, it was "
                     "started with another cluster name: correct that. " +
                     how
               : both +
                     ": correct its address in this node's list. If the address is right, one of "
                     "the two nodes was started with a wrong cluster name or an old directory: "
                     "restart that node with the right one. " +
                     how;
  }
  if (other.verdict == Verdict::kStranger) {
    return who + " belongs to cluster " + to_string(other.cluster) +
           " and refuses this node, which has no cluster yet: correct the cluster name that this "
           "node was started with, or the address in its list";
  }
  return "two processes run as node " + to_string(other.id) + ", one of them at " + address +
         ". If they belong to two clusters, correct the addresses in the nodes' lists. Otherwise "
         "stop one of them: if one has an older copy of the other's directory, stop that one, and "
         "empty its directory before you ever start it again" +
         kUnlessDead;
}

std::string describe_other_protocol(std::span<const std::byte, kHelloBytes> bytes) {
  const std::string_view text(reinterpret_cast<const char*>(bytes.data()), bytes.size());
  if (text.starts_with("\x16\x03"))
    return "it uses TLS, and this node does not: use TLS on all nodes or on none";
  if (text.substr(1).starts_with("synod"))
    return "it is a client: give it the address of the client port";
  return {};
}

std::array<std::byte, kHelloBytes> encode_hello(const Hello& hello) {
  Bytes out;
  out.reserve(kHelloBytes);
  ByteWriter writer(out);
  writer.u32(kMagic[static_cast<std::size_t>(hello.verdict)]);
  writer.u32(hello.version);
  writer.u64(hello.cluster.value());
  writer.u64(hello.id.value());
  writer.u64(hello.incarnation.value());
  writer.u64(hello.session);
  writer.u32(crc32c(out));
  SYNOD_CHECK(out.size() == kHelloBytes, "a hello has a fixed size");
  std::array<std::byte, kHelloBytes> bytes = {};
  std::copy(out.begin(), out.end(), bytes.begin());
  return bytes;
}

HelloStatus decode_hello(std::span<const std::byte, kHelloBytes> bytes, Hello& hello) {
  ByteReader sum(bytes.subspan(kSummedBytes));
  if (sum.u32() != crc32c(bytes.first(kSummedBytes))) return HelloStatus::kNone;
  ByteReader in(bytes);
  const auto magic = std::find(kMagic.begin(), kMagic.end(), in.u32());
  if (magic == kMagic.end()) return HelloStatus::kNone;
  const std::uint32_t version = in.u32();
  if (!is_known_format(version)) return HelloStatus::kOtherVersion;
  hello.verdict = static_cast<Verdict>(magic - kMagic.begin());
  hello.version = static_cast<std::uint16_t>(version);
  hello.cluster = ClusterId(in.u64());
  hello.id = NodeId(in.u64());
  hello.incarnation = Incarnation(in.u64());
  hello.session = in.u64();
  // Session 0 means "none", so it is invalid in a hello.
  return hello.session != 0 ? HelloStatus::kSound : HelloStatus::kNone;
}

}  // namespace synod::tcp_detail
