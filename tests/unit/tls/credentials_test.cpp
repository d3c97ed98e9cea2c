// Certificates, their files, and sessions without a network.
#include <fstream>
#include <thread>

#include <absl/strings/str_replace.h>
#include <gmock/gmock.h>

#include "host/tcp/certificate_watch.hpp"
#include "tls/certificate.hpp"
#include "tls/credentials.hpp"
#include "tls/issuing.hpp"
#include "tls/pem.hpp"
#include "unit/tls/test_authority.hpp"

namespace synod::test {
namespace {

using namespace std::chrono_literals;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::IsEmpty;

const CertificateName kFirst = {"test", NodeId(1)};

std::string content_of(const std::string& path) {
  return tls_detail::read_small_file(path).value();
}
std::string error_of(const TlsFiles& files) {
  return std::string(load_tls(files).status().message());
}

struct Sessions {
  Sessions(Tls& dials, Tls& accepts)
      : near(dials.begin(TlsRole::kDialsNode)), far(accepts.begin(TlsRole::kAcceptsNode)) {
    for (int flight = 0; flight < 2; ++flight) {
      near->shake_hands();
      carry(*near, *far);
      far->shake_hands();
      carry(*far, *near);
    }
  }
  static void carry(TlsSession& from, TlsSession& to) {
    Bytes bytes;
    from.take_output(bytes);
    to.add_input(bytes);
  }
  bool passes_a_byte() {
    Bytes byte(1);
    near->write(byte);
    carry(*near, *far);
    return far->read(byte) == 1;
  }

  std::unique_ptr<TlsSession> near, far;
};

TEST(CertificateNames, EachHasOneSpelling) {
  const CertificateName odd = {"a:node:2,%\n", {}, "zo\xc3\xab"};
  EXPECT_EQ(tls_detail::parse_uri(tls_detail::uri_of(odd)), odd);
  EXPECT_EQ(tls_detail::parse_uri("urn:synod:test:node:1"), kFirst);
  for (const std::string rest :
       {"test:node:01", "test:node:+1", "test:node:0", "%74est:node:1", ":node:1",
        "test:user:", "test:user:%", "test:admin:1", "test:node:1:"}) {
    EXPECT_EQ(tls_detail::parse_uri("urn:synod:" + rest), std::nullopt) << rest;
  }
}

TEST(TlsFilesTest, AnErrorNamesTheFile) {
  const TestAuthority authority, foreign;
  const TlsFiles own = authority.issue(kFirst), other = foreign.issue(kFirst);
  EXPECT_THAT(error_of(TlsFiles::in("missing")), HasSubstr("cannot read missing/ca.crt"));
  EXPECT_THAT(error_of({"/dev/zero", own.certificate, own.key}),
              HasSubstr("cannot read /dev/zero"));
  EXPECT_THAT(error_of({own.key, own.certificate, own.key}),
              HasSubstr("tls.key: the file must contain complete certificates"));
  EXPECT_THAT(error_of({own.authority, own.certificate, other.key}),
              HasSubstr("the key does not match"));
  EXPECT_THAT(error_of({other.authority, own.certificate, own.key}),
              HasSubstr("not from a trusted"));
  EXPECT_THAT(error_of(authority.issue(kFirst, -1min)), HasSubstr("has expired"));
}

TEST(TlsFilesTest, ABadRenewalKeepsTheEarlierFilesAndIsReportedIfItLasts) {
  const TestAuthority authority;
  const TlsFiles files = authority.issue(kFirst, 24h);
  const auto tls = load_tls(files).value();
  const auto expires = tls->status().expires;
  const TlsFiles other = authority.issue({"test", NodeId(2)});
  std::ofstream(files.key) << content_of(other.key);
  EXPECT_EQ(tls->status().problem, "");
  EXPECT_THAT(tls->status().problem, HasSubstr("does not match"));
  std::ofstream(files.certificate) << content_of(other.certificate);
  EXPECT_THAT(tls->status().problem, HasSubstr("must name node 1"));
  EXPECT_TRUE(Sessions(*tls, *authority.node(3)).passes_a_byte());
  EXPECT_EQ(tls->status().expires, expires);
  authority.issue(kFirst);
  EXPECT_EQ(tls->status().problem, "");
  EXPECT_GT(tls->status().expires, expires);
}

TEST(AuthorityTest, KeepsItsKeyPrivateAndIsNeverReplaced) {
  using std::filesystem::perms;
  const TestAuthority authority;
  for (const std::string& key : {authority.path() + "/ca.key", authority.issue(kFirst).key}) {
    EXPECT_EQ(std::filesystem::status(key).permissions(), perms::owner_read | perms::owner_write);
  }
  EXPECT_TRUE(absl::IsAlreadyExists(Authority::create(authority.path(), "test", 1h).status()));
}

class ClusterFileTest : public ::testing::Test {
 protected:
  [[nodiscard]] absl::StatusOr<std::shared_ptr<Tls>> load_node(std::uint64_t id) const {
    return load_tls({file_, file_, file_, Duration::zero()}, {"test", NodeId(id)}, {"a:7101"});
  }

  const TestAuthority folder_;
  const std::string file_ = folder_.path() + "/test.pem";
  const std::string public_file_ = folder_.path() + "/test.crt";
  const Authority made_ = Authority::create_file(file_, public_file_, "test", 24h * 36500).value();
};

TEST_F(ClusterFileTest, IsSecretAndIsNeverReplaced) {
  using std::filesystem::perms;
  EXPECT_EQ(std::filesystem::status(file_).permissions(), perms::owner_read | perms::owner_write);
  const std::string before = content_of(file_), other = folder_.path() + "/other";
  EXPECT_TRUE(absl::IsAlreadyExists(Authority::create_file(file_, other, "test", 1h).status()));
  EXPECT_TRUE(absl::IsAlreadyExists(Authority::create_file(other, file_, "test", 1h).status()));
  EXPECT_EQ(content_of(file_), before);
  EXPECT_FALSE(std::filesystem::exists(other));
  ASSERT_EQ(made_.issue({"test", {}, "ann"}, 1h, other), absl::OkStatus());
  EXPECT_EQ(content_of(other + "/ca.crt"), content_of(public_file_));
  EXPECT_FALSE(content_of(public_file_).contains("PRIVATE"));
}

TEST_F(ClusterFileTest, ServesAllNodesAndTheOperatorAlsoAsWindowsSavesIt) {
  const std::string saved = absl::StrReplaceAll(content_of(file_), {{"\n", "\r\n"}});
  std::ofstream(file_) << "\xEF\xBB\xBF" << saved;
  Sessions pair(*load_node(1).value(), *load_node(2).value());
  EXPECT_TRUE(pair.passes_a_byte());
  EXPECT_EQ(pair.far->peer(), kFirst);
  EXPECT_EQ(load_tls(TlsFiles::in(file_)).value()->name().user, kOperator);
  EXPECT_FALSE(
      Sessions(*load_tls(TlsFiles::in(file_)).value(), *load_node(2).value()).passes_a_byte());
}

TEST_F(ClusterFileTest, AnErrorNamesTheCause) {
  EXPECT_THAT(error_of(TlsFiles::in(public_file_)), HasSubstr("not the public one"));
  EXPECT_THAT(error_of(TlsFiles::in("missing.pem")), HasSubstr("cannot read missing.pem:"));
  EXPECT_THAT(std::string(load_tls(TlsFiles::in(file_), {"other", NodeId(1)}).status().message()),
              HasSubstr("the file is for the cluster"));
}

TEST_F(ClusterFileTest, ANodeRenewsItsCertificateAfterTheClockHasMovedEvenWithoutTheFile) {
  const auto node = std::static_pointer_cast<tls_detail::RenewedCredentials>(load_node(1).value());
  const auto peer = load_node(2).value();
  std::filesystem::remove(file_);
  for (const auto moved : {25h, -25h}) {
    const tls_detail::CredentialsPtr before = node->current();
    EXPECT_EQ(node->current(), before);
    *std::const_pointer_cast<tls_detail::Credentials>(before)->issued -= moved;
    EXPECT_NE(node->current(), before);
    EXPECT_EQ(node->status().expires, before->own.expires);
    EXPECT_TRUE(Sessions(*node, *peer).passes_a_byte());
  }
}

TEST(HostNamesTest, TakeOnlyWhatNamesAHost) {
  const std::vector<std::string> own = tls_detail::host_names({});
  EXPECT_EQ(tls_detail::host_names({"", ":1", "0.0.0.0:1", "[::]:1", "a,URI:b", "*"}), own);
  EXPECT_THAT(tls_detail::host_names({"a.example.:1", "b", "[2001:db8::1]:1", "192.0.2.1:1"}),
              ::testing::IsSupersetOf({"DNS:a.example", "DNS:b", "IP:2001:db8::1", "IP:192.0.2.1",
                                       "DNS:localhost", "IP:::1"}));
}

TEST(TlsSessionTest, OutlivesARenewalButNotItsAuthority) {
  const TestAuthority authority, next;
  const TlsFiles files = authority.issue(kFirst);
  const auto own = load_tls(files).value(), peer = authority.node(2);
  Sessions reading(*peer, *own), writing(*own, *peer);
  authority.issue(kFirst);
  EXPECT_TRUE(reading.passes_a_byte() && writing.passes_a_byte());
  EXPECT_FALSE(Authority::open(next.path())->issue(kFirst, 1h, authority.path() + "/1").ok());
  std::filesystem::remove(files.authority);
  ASSERT_TRUE(Authority::open(next.path())->issue(kFirst, 1h, authority.path() + "/1").ok());
  EXPECT_FALSE(reading.passes_a_byte());
  EXPECT_FALSE(writing.passes_a_byte());
}

// OpenSSL reads the system's clock, so this test takes real time.
TEST(TlsSessionTest, EndsWhenThePeersCertificateExpires) {
  const TestAuthority authority;
  const auto own = authority.node(2), brief = load_tls(authority.issue(kFirst, 5s)).value();
  Sessions pair(*brief, *own);
  EXPECT_TRUE(pair.passes_a_byte());
  std::this_thread::sleep_until(brief->status().expires + 1100ms);
  EXPECT_FALSE(pair.passes_a_byte());
}

TEST(TlsSessionTest, HidesTheBytesAndNoticesAChange) {
  const TestAuthority authority;
  Sessions pair(*authority.node(1), *authority.node(2));
  Bytes plain(32, std::byte{'s'}), sent;
  pair.near->write(plain);
  pair.near->take_output(sent);
  EXPECT_TRUE(std::ranges::search(sent, plain).empty());
  sent.at(20) ^= std::byte{1};
  pair.far->add_input(sent);
  EXPECT_EQ(pair.far->read(plain), 0u);
  EXPECT_TRUE(pair.far->refusal().has_value());
}

TEST(TlsSessionTest, GoesOnAfterItChangesItsKey) {
  const TestAuthority authority;
  TlsFiles files = authority.issue(kFirst);
  files.read_every = 1h;
  const auto tls = load_tls(files).value();
  Sessions pair(*tls, *tls);
  for (int write = 0; write < 70'000; ++write) ASSERT_TRUE(pair.passes_a_byte()) << write;
}

TEST(TlsSessionTest, RequestsForNewKeysTakeLimitedMemory) {
  const TestAuthority authority;
  const TlsFiles files = authority.issue(kFirst);
  const tls_detail::Owned<SSL_CTX> context(SSL_CTX_new(TLS_client_method()));
  SSL_CTX_use_certificate_chain_file(context.get(), files.certificate.c_str());
  SSL_CTX_use_PrivateKey_file(context.get(), files.key.c_str(), SSL_FILETYPE_PEM);
  const tls_detail::Owned<SSL> peer(SSL_new(context.get()));
  SSL_set_bio(peer.get(), BIO_new(BIO_s_mem()), BIO_new(BIO_s_mem()));
  SSL_set_connect_state(peer.get());
  const auto session = authority.node(2)->begin(TlsRole::kAcceptsNode);
  Bytes buffer(8192), output;
  const auto step = [&] {
    SSL_do_handshake(peer.get());
    std::size_t size = 0;
    BIO_read_ex(SSL_get_wbio(peer.get()), buffer.data(), buffer.size(), &size);
    session->add_input(std::span(buffer).first(size));
    session->shake_hands();
    session->read(buffer);
  };
  step();
  session->take_output(output);
  BIO_write(SSL_get_rbio(peer.get()), output.data(), static_cast<int>(output.size()));
  step();
  ASSERT_EQ(session->phase(), TlsSession::Phase::kOpen);
  for (int request = 0; request < 1000; ++request) {
    ASSERT_EQ(SSL_key_update(peer.get(), SSL_KEY_UPDATE_REQUESTED), 1);
    step();
  }
  session->take_output(output);
  EXPECT_LT(output.size(), 8192u);
}

TEST(CertificateWatchTest, WarnsOnceADayInTheLastWeek) {
  CertificateWatch watch;
  const std::chrono::sys_seconds end(1000h);
  const TlsStatus status = {kFirst, end, ""};
  EXPECT_THAT(watch.look(status, end - 169h), IsEmpty());
  EXPECT_THAT(watch.look(status, end - 168h), ElementsAre(HasSubstr("within 7 days")));
  EXPECT_THAT(watch.look(status, end - 145h), IsEmpty());
  EXPECT_THAT(watch.look(status, end), ElementsAre(HasSubstr("has expired")));
  EXPECT_THAT(watch.look({kFirst, end, "bad"}, end), ElementsAre(HasSubstr("TLS files: bad")));
  EXPECT_THAT(watch.look({kFirst, end + 240h, ""}, end),
              ElementsAre(HasSubstr("new certificate"), HasSubstr("again")));
}

}  // namespace
}  // namespace synod::test
