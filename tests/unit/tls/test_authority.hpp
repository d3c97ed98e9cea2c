// An authority in a temporary directory.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <string>

#include <gtest/gtest.h>

#include <synod/authority.hpp>

namespace synod::test {

class TestAuthority {
 public:
  static constexpr std::chrono::days kYear{365};

  explicit TestAuthority(const std::string& cluster = "test")
      : authority_(Authority::create(mkdtemp(path_.data()), cluster, 2 * kYear).value()) {}
  ~TestAuthority() { std::filesystem::remove_all(path_); }
  TestAuthority(const TestAuthority&) = delete;
  TestAuthority& operator=(const TestAuthority&) = delete;

  // A second call with the same name replaces the files. A process notices that at once.
  TlsFiles issue(const CertificateName& name, std::chrono::seconds lifetime = kYear) const {
    const std::string directory = path_ + "/" + to_string(name.node) + name.user;
    EXPECT_EQ(authority_.issue(name, lifetime, directory), absl::OkStatus());
    TlsFiles files = TlsFiles::in(directory);
    files.read_every = Duration::zero();
    return files;
  }
  std::shared_ptr<Tls> node(std::uint64_t id) const {
    return load_tls(issue({authority_.cluster(), NodeId(id)})).value();
  }
  std::shared_ptr<Tls> user(const std::string& name) const {
    return load_tls(issue({authority_.cluster(), {}, name})).value();
  }
  [[nodiscard]] const std::string& path() const { return path_; }

 private:
  std::string path_ = std::filesystem::temp_directory_path() / "synod-tls-XXXXXX";
  Authority authority_;
};

}  // namespace synod::test
