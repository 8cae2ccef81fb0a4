#include "crypto/sm2.h"

#include <gtest/gtest.h>
#include <unistd.h>

#include "crypto/ed25519.h"
#include "crypto/key_file.h"
#include "crypto/merkle.h"
#include "tests/crypto/vectors.h"

namespace circula::crypto {
namespace {

TEST(Sm2, follows_the_vectors) {
  const auto file = boost::json::parse(vectors::read_file(paths::source("tests/vectors/sm2.json")));
  ASSERT_FALSE(file.at("cases").as_array().empty());
  for (const auto& one : file.at("cases").as_array()) {
    const Bytes message = vectors::hex(one.at("message"));
    const VerifyJob job{PublicKey::from(vectors::hex(one.at("public_key"))), message,
                        Sm2Signature::from(vectors::hex(one.at("signature")))};
    EXPECT_EQ(verify_batch({&job, 1}), std::vector{one.at("valid").as_bool()}) << one.at("name");
  }
}

TEST(Sm2, does_not_accept_a_padded_ed25519_signature) {
  const auto ed25519 = SigningKey::generate();
  const auto sm2 = Sm2Key::generate();
  const Signature good = ed25519.sign("");
  Bytes padded(good.begin(), good.end());
  padded.insert(padded.begin() + 32, 0);
  const VerifyJob jobs[] = {{ed25519.public_key(), {}, good},
                            {ed25519.public_key(), {}, Sm2Signature::from(padded)},
                            {sm2.public_key(), {}, sm2.sign({})}};
  EXPECT_EQ(verify_batch(jobs), (std::vector{true, false, true}));
}

TEST(Sm2, recovers_the_prefix_of_a_device_signature) {
  for (int round = 0; round < 24; ++round) {
    const auto key = Sm2Key::generate();
    const Sm2Signature signature = key.sign({});
    EXPECT_EQ(import_sm2_signature(key.public_key(), {}, signature.view().subspan(1)), signature);
    EXPECT_FALSE(import_sm2_signature(key.public_key(), as_bytes("other"), signature.view().subspan(1)));
  }
}

TEST(Sm2, key_files_serve_members_but_not_nodes) {
  const std::string path = ::testing::TempDir() + "sm2-" + std::to_string(getpid()) + ".pem";
  const auto key = Sm2Key::generate();
  ASSERT_TRUE(write_key_file(path, key));
  const auto read = read_member_key_file(path);
  EXPECT_FALSE(read_key_file(path));
  std::filesystem::remove(path);
  EXPECT_TRUE(verify_sm2(key.public_key(), {}, std::get<Sm2Key>(read.value()).sign({})));
}

TEST(Sm2, the_envelope_tree_has_the_shape_of_the_log) {
  MemoryTree tree;
  std::vector<Digest> leaves;
  for (std::size_t size = 1; size <= 20; ++size) {
    tree.append(leaves.emplace_back(sha256(std::to_string(size))));
    for (std::size_t index = 0; index < size; ++index) {
      const Inclusion found = inclusion_in(leaves, index, node_hash);
      EXPECT_EQ(found.root, tree.root());
      EXPECT_EQ(found.path, prove_inclusion(tree, index, size).value());
    }
  }
}

}  // namespace
}  // namespace circula::crypto
