// Users with passwords, at a port without a node.
#include <gmock/gmock.h>
#include <asio/io_context.hpp>
#include <asio/read.hpp>

#include <synod/client.hpp>
#include <synod/client_port.hpp>

#include "client/client_link.hpp"
#include "requests/client_messages.hpp"
#include "unit/tls/test_authority.hpp"

namespace synod::test::logins {
namespace {

using namespace client_detail;
using ::testing::ElementsAre;
using ::testing::HasSubstr;
using ::testing::Not;

// Grants every request, and notes each refused connection.
struct WillingService final : ClientService {
  explicit WillingService(std::vector<std::string>& lines) : log(lines) {}
  const std::string& name() const override { return cluster_name; }
  ClusterId cluster() const override { return ClusterId(5); }
  bool uses_tls() const override { return true; }
  void on_refused(RefusalReason reason, std::string text) override {
    log.push_back(text + " [" + std::string(kRefusalNames[static_cast<std::size_t>(reason)]) + "]");
  }
  void open_session(SessionOptions,
                    absl::AnyInvocable<void(absl::StatusOr<SessionId>)> done) override {
    done(SessionId{cluster(), {RoundNum(12), 0}});
  }
  void end_session(SessionId, const Caller&, absl::AnyInvocable<void(absl::Status)> done) override {
    done({});
  }
  void append(const Payload& bytes, AppendOptions, Done done) override { done(bytes); }
  void ask(const Payload& bytes, ReadOptions, Done done) override { done(bytes); }

  std::vector<std::string>& log;
  std::string cluster_name = "test";
};

class LoginTest : public ::testing::Test {
 protected:
  ~LoginTest() override {
    port_.reset();
    io_.run();
  }
  absl::Status listen() {
    port_.emplace(io_.get_executor(), std::make_unique<WillingService>(log_), options_);
    return port_->listen("127.0.0.1:0");
  }
  std::string address() {
    EXPECT_TRUE(port_.has_value() || listen().ok());
    return port_->address();
  }
  std::shared_ptr<Tls> login(std::string user, std::string password, std::string cluster = "test") {
    return load_login({authority_.path() + "/ca.crt", cluster, user, password}).value();
  }
  // The result of one request. With `tries_once`, the reason to leave the node is a result too.
  std::string call(std::shared_ptr<Tls> tls,
                   decltype(&client_calls::ask) request = client_calls::append,
                   bool tries_once = false) {
    const auto result = std::make_shared<std::string>();
    const auto trace = [=](const std::string& line) {
      if (tries_once && line.starts_with("leaving")) *result = line;
    };
    const auto client = client_calls::make(io_.get_executor(), {.nodes = {address()},
                                                                .timeout = std::chrono::minutes(1),
                                                                .patience = std::chrono::minutes(1),
                                                                .trace = trace,
                                                                .tls = tls});
    request(
        client, Payload::copy_of(Bytes(100'000)), {},
        [=](absl::StatusOr<Payload> answer) { *result = answer.status().ToString(); }, 0, nullptr);
    while (result->empty()) io_.run_one();
    bool is_closed = false;
    const std::string text = *result;
    client_calls::close(client, [&](const absl::Status&) { is_closed = true; });
    while (!is_closed) io_.run_one();
    return text;
  }
  // Returns after a handshake without a certificate.
  std::shared_ptr<Stream> stranger(Bytes bytes = {}) {
    Socket socket(Strand(io_.get_executor()));
    socket.connect({asio::ip::address_v4::loopback(),
                    static_cast<std::uint16_t>(std::stoi(address().substr(10)))});
    const auto stream = std::make_shared<Stream>(std::move(socket));
    bool is_done = false;
    stream->secure(login("x", "x")->begin(TlsRole::kDialsNode), 4096,
                   [&](const asio::error_code&) { is_done = true; });
    while (!is_done) io_.run_one();
    iovec all = {bytes.data(), bytes.size()};
    (void)stream->write_now({&all, 1});
    return stream;
  }
  void wait_for_end(const std::shared_ptr<Stream>& stream) {
    Bytes room(4096);
    bool is_done = false;
    asio::async_read(*stream, asio::buffer(room),
                     [&](const asio::error_code&, std::size_t) { is_done = true; });
    while (!is_done) io_.run_one();
  }
  static auto is_denied(const std::string& why) {
    return ::testing::AllOf(HasSubstr("PERMISSION_DENIED"), HasSubstr(why));
  }

  TestAuthority authority_;
  std::vector<std::string> log_;
  asio::io_context io_;
  ClientPortOptions options_{
      .clients_max = 8,
      .tls = authority_.node(1),
      .users = Users{{"ann", {Access::kReadWrite, {hash_password("old"), hash_password("new")}}},
                     {"bob", {Access::kRead, {hash_password("secret")}}},
                     {"dan", Access::kReadWrite}},
      .login_timeout = std::chrono::hours(1)};
  std::optional<ClientPort> port_;
};

TEST(Passwords, OnlyAWholeHashOfANonEmptyPasswordMatches) {
  const std::string hash = "ba7816bf8f01cfea414140de5dae2223b00361a396177a9cb410ff61f20015ad";
  const Users users = {
      {"ann", {Access::kRead, {hash}}},
      {"bob", {Access::kRead, {"", hash + "0", hash.substr(0, 63) + "e", hash_password("")}}}};
  EXPECT_EQ(authenticate(users, "ann", "abc"), Access::kRead);
  EXPECT_FALSE(authenticate(users, "ann", hash));
  EXPECT_FALSE(authenticate(users, "bob", "abc"));
  EXPECT_FALSE(authenticate(users, "bob", ""));
  EXPECT_NE(generate_password().value(), generate_password().value());
}

TEST_F(LoginTest, EachPasswordAndACertificateGiveTheListedRights) {
  for (const auto& ann : {login("ann", "old"), login("ann", "new"), authority_.user("ann")})
    EXPECT_EQ(call(ann), "OK");
  EXPECT_EQ(call(login("bob", "secret"), client_calls::ask), "OK");
  EXPECT_THAT(call(login("bob", "secret")), is_denied("may only read"));
}

TEST_F(LoginTest, AllWrongLoginsGetOneAnswerAndTheLogHasNoPassword) {
  const std::string answer = call(login("ann", "secret"));
  EXPECT_THAT(answer, is_denied("the user name or the password is wrong"));
  EXPECT_EQ(call(login("dan", "secret")), answer);
  EXPECT_EQ(call(login("secret", "bob"), client_calls::ask), answer);
  EXPECT_THAT(log_, ElementsAre(HasSubstr("ann"), HasSubstr("dan"), HasSubstr("[wrong_name]")));
  EXPECT_THAT(log_, ::testing::Each(Not(HasSubstr("secret"))));
}

TEST_F(LoginTest, AnUnlistedCertificateGetsAnAnswer) {
  EXPECT_THAT(call(authority_.user("eve")), is_denied("not in this node's list"));
}

TEST_F(LoginTest, APortWithoutAListDemandsACertificate) {
  options_.users.reset();
  EXPECT_THAT(call(login("ann", "old")), is_denied("accepts no passwords"));
}

TEST_F(LoginTest, OnlyANodeOfTheClusterGetsThePassword) {
  EXPECT_THAT(call(login("ann", "old", "other"), client_calls::ask, true),
              HasSubstr("its certificate names"));
  const TestAuthority foreign;
  const auto wary = load_login({foreign.path() + "/ca.crt", "test", "ann", "old"}).value();
  EXPECT_THAT(call(wary, client_calls::ask, true), HasSubstr("not from a trusted authority"));
}

TEST_F(LoginTest, AMalformedLoginEndsTheConnection) {
  Bytes damaged = frame_of(Login{"ann", "old"});
  damaged[4] ^= std::byte{1};
  Bytes only_a_head = frame_of(Login{"ann", std::string(kLoginBytesMax, 'x')});
  only_a_head.resize(kFrameHeadBytes);
  for (const Bytes& bytes : {damaged, only_a_head, Bytes(kFrameHeadBytes), frame_of(Request())}) {
    wait_for_end(stranger(bytes));
    EXPECT_THAT(std::exchange(log_, {}), ElementsAre(HasSubstr("no valid login [no_certificate]")));
  }
}

TEST_F(LoginTest, ASilentCallerRunsOutOfTime) {
  options_.login_timeout = std::chrono::milliseconds(50);
  wait_for_end(stranger());
  EXPECT_THAT(log_, ElementsAre(HasSubstr("login_timeout")));
}

TEST_F(LoginTest, OnlyAFewCallersMayOweTheirPassword) {
  std::vector<std::shared_ptr<Stream>> callers;
  for (int i = 0; i < 9; ++i) callers.push_back(stranger());
  wait_for_end(callers.front());
  EXPECT_EQ(call(login("ann", "old")), "OK");
}

TEST_F(LoginTest, APasswordDoesNotPassForAHash) {
  const std::string password = generate_password().value();
  options_.users->at("ann").password_hashes = {password};
  EXPECT_THAT(listen().ToString(),
              ::testing::AllOf(HasSubstr("malformed"), Not(HasSubstr(password))));
}

}  // namespace
}  // namespace synod::test::logins
