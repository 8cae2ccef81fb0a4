#include "node/reload.h"

#include <gtest/gtest.h>

#include "tests/ledger/scratch_directory.h"

namespace circula::node {
namespace {

using ledger::test::write_text;

// A server that takes what its test likes. The story with a real one is tests/e2e/reload.py.
class ReloadedCertificate : public ::testing::Test {
 protected:
  void renew(const std::string& certificate, const std::string& key) {
    write_text(scratch_ / "served.pem", certificate);
    write_text(scratch_ / "served.key", key);
  }
  Reload begin() {
    NodeConfig config;
    config.http_certificate = scratch_ / "served.pem";
    config.http_private_key = scratch_ / "served.key";
    return {scratch_ / "node.toml", config};
  }

  ledger::test::ScratchDirectory scratch_;
  std::vector<HttpTls> offered_;
  bool is_good_ = true;
  const Reload::Users users_{[this](const HttpTls& tls) -> ledger::Result<void> {
                               offered_.push_back(tls);
                               if (is_good_) return {};
                               return ledger::error(ledger::Code::E_CONFIG, "the key does not fit");
                             },
                             [](const auto&) {}, [](const auto&) {}};
};

TEST_F(ReloadedCertificate, is_found_without_a_word_and_taken_once) {
  renew("first", "its key");
  Reload files = begin();
  files.certificate(users_);
  EXPECT_TRUE(offered_.empty());
  renew("second", "its key");
  files.certificate(users_);
  files.certificate(users_);
  EXPECT_EQ(offered_, (std::vector<HttpTls>{{"second", "its key"}}));
}

// A renewal writes two files, one after the other.
TEST_F(ReloadedCertificate, is_tried_again_until_it_is_whole) {
  renew("first", "first key");
  Reload files = begin();
  is_good_ = false;
  renew("second", "first key");
  files.certificate(users_);
  files.certificate(users_);
  EXPECT_EQ(offered_.size(), 2u);
  std::filesystem::remove(scratch_ / "served.key");
  files.certificate(users_);
  EXPECT_EQ(offered_.size(), 2u) << "there is nothing to try";
  is_good_ = true;
  renew("second", "second key");
  files.certificate(users_);
  files.certificate(users_);
  ASSERT_EQ(offered_.size(), 3u);
  EXPECT_EQ(offered_.back(), (HttpTls{"second", "second key"}));
}

}  // namespace
}  // namespace circula::node
