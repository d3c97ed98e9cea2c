#include <synod/admin_port.hpp>

#include <fstream>

#include <gmock/gmock.h>
#include <asio/local/stream_protocol.hpp>
#include <asio/read_until.hpp>
#include <asio/write.hpp>

#include <synod/status_line.hpp>

#include "integration/accounts.hpp"

namespace synod::test {
namespace {

using ::testing::HasSubstr;
using ::testing::StartsWith;

class Operator {
 public:
  explicit Operator(const std::string& path) { socket_.connect(path); }
  void send(const std::string& text) { asio::write(socket_, asio::buffer(text)); }
  // Empty if the connection has ended.
  std::string receive() {
    asio::error_code error;
    const std::size_t length = asio::read_until(socket_, asio::dynamic_buffer(text_), '\n', error);
    const std::string line = error ? "" : text_.substr(0, length - 1);
    text_.erase(0, length);
    return line;
  }
  std::string ask(const std::string& line) {
    send(line + "\n");
    return receive();
  }

 private:
  asio::io_context io_;
  asio::local::stream_protocol::socket socket_{io_};
  std::string text_;
};

class AdminPortTest : public ::testing::Test {
 protected:
  AdminPortTest() { EXPECT_TRUE(node_->async_start(asio::use_future).get().ok()); }

  TemporaryDirectory directory_;
  std::string path_ = directory_.part(NodeId(9));
  Threads threads_;
  std::unique_ptr<AccountNode> node_ =
      make_node(threads_.io, NodeId(1), members_on_free_ports(1), memory());
  AdminPort admin_{*node_};
};

TEST_F(AdminPortTest, ServesANodeOfAnyState) {
  ASSERT_TRUE(admin_.listen(path_).ok());
  ASSERT_TRUE(node_->async_append(Deposit{1}, asio::use_future).get().ok());
  Operator person(path_);
  person.send("status\r\nleader\n");
  EXPECT_THAT(person.receive(), StartsWith("ok id=1 cluster=\"accounts\" status=leading"));
  EXPECT_EQ(person.receive(), "ok leader=1");
  EXPECT_THAT(person.ask("snapshot"), StartsWith("ok snapshot round="));
  const std::string backups = directory_.part(NodeId(8));
  for (int i = 0; i < 5; ++i) {
    ASSERT_TRUE(node_->async_append(Deposit{1}, asio::use_future).get().ok());
    EXPECT_THAT(person.ask("backup " + backups), StartsWith("ok backup=" + backups));
  }
  const std::filesystem::directory_iterator files(backups);
  const auto is_backup = [](const auto& file) { return file.path().filename() != "lock"; };
  EXPECT_EQ(std::count_if(begin(files), end(files), is_backup), 5);
  EXPECT_THAT(person.ask("backup " + backups + "/lock/below"), StartsWith("failed "));
  EXPECT_THAT(person.ask("leader transfer 7"), StartsWith("failed node 7 is not a member"));
  EXPECT_EQ(admin_.async_ask("leader", asio::use_future).get(), "ok leader=1");
}

TEST(StatusLine, TellsClustersApart) {
  NodeStatus status;
  status.cluster_name = "é\"";
  status.cluster_id = ClusterId(5);
  const std::string line = status_line(status);
  EXPECT_THAT(line, HasSubstr(R"(id=0 cluster="é\x22" status=)"));
  EXPECT_TRUE(is_status_of(line, "é\"", {}));
  for (const char* other : {"ü\"", "é'", "  '"}) {
    EXPECT_FALSE(is_status_of(line, other, {}) || is_status_of(line, other, ClusterId(5))) << other;
  }
}

TEST_F(AdminPortTest, SaysWhatItUnderstands) {
  ASSERT_TRUE(admin_.listen(path_).ok());
  Operator person(path_);
  EXPECT_THAT(person.ask("help"), StartsWith("ok commands: status; leader [transfer N]"));
  EXPECT_THAT(person.ask(std::string("\0\xff", 2)), StartsWith("error this node lacks"));
  EXPECT_EQ(person.ask("leader 2"), "error wrong arguments. Usage: leader [transfer N]");
  EXPECT_THAT(person.ask("backup stale"), HasSubstr("absolute path"));
  EXPECT_THAT(person.ask(""), StartsWith("error"));
  EXPECT_THAT(person.ask(std::string(5000, 'x')), HasSubstr("at most 4096 bytes"));
  EXPECT_EQ(person.receive(), "");
}

TEST_F(AdminPortTest, IsPrivateBoundedAndGoneWithTheNode) {
  ASSERT_TRUE(admin_.listen(path_).ok());
  using std::filesystem::perms;
  EXPECT_EQ(std::filesystem::status(path_).permissions(), perms::owner_read | perms::owner_write);
  std::vector<std::unique_ptr<Operator>> people;
  for (int i = 0; i < 17; ++i) people.push_back(std::make_unique<Operator>(path_));
  EXPECT_THAT(people.back()->ask("leader"), StartsWith("ok "));
  EXPECT_THAT(people.front()->receive(), HasSubstr("16 connections"));
  EXPECT_TRUE(node_->async_shut_down(asio::use_future).get().ok());
  threads_.finish();  // Idle connections do not keep the program running.
  EXPECT_FALSE(std::filesystem::exists(path_));
}

TEST_F(AdminPortTest, ReplacesOnlyASocketThatWasLeft) {
  std::ofstream(path_) << "precious";
  EXPECT_FALSE(admin_.listen(path_).ok());
  EXPECT_EQ(std::filesystem::file_size(path_), 8u);
  std::filesystem::remove(path_);
  {
    const asio::local::stream_protocol::acceptor other(threads_.io, path_);
    EXPECT_THAT(std::string(admin_.listen(path_).message()), HasSubstr("another process"));
  }
  EXPECT_FALSE(admin_.listen(std::string(200, 'x')).ok());
  ASSERT_TRUE(admin_.listen(path_).ok());
  EXPECT_THAT(Operator(path_).ask("status"), StartsWith("ok id=1"));
}

}  // namespace
}  // namespace synod::test
