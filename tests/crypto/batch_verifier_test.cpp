// The batch verifier against the single check: over all vectors, alone and anywhere in a batch, and over
// signatures as signature_cases.h makes them. Ed25519* runs a second time with a libsodium that forgives.
#include "crypto/batch_verifier.h"

#include <thread>

#include "crypto/signature_equation.h"
#include "tests/crypto/signature_cases/signature_cases.h"
#include "tests/crypto/vectors.h"
#include "tests/patience.h"

namespace circula::crypto {
namespace {

struct Vector {
  PublicKey key;
  Bytes message;
  Signature signature;
  bool is_valid;
  [[nodiscard]] VerifyJob job() const { return {key, message, signature}; }
};

// With the answers that ../shared/vectors/README.md expects of the ledger's rule.
std::vector<Vector> all_vectors() {
  std::vector<Vector> out;
  const auto wycheproof = vectors::read_json("wycheproof/ed25519_test.json");
  for (const auto& group : wycheproof.at("testGroups").as_array()) {
    const auto key = PublicKey::from(vectors::hex(group.at("publicKey").at("pk")));
    for (const auto& test : group.at("tests").as_array()) {
      const auto signature = to_fixed<Signature>(vectors::hex(test.at("sig")), "signature");
      if (signature)
        out.push_back(
            {key, vectors::hex(test.at("msg")), *signature, test.at("result").as_string() == "valid"});
    }
  }
  const auto speccheck = vectors::read_json("ed25519-speccheck/cases.json");
  for (const auto& test : speccheck.as_array()) {
    out.push_back({PublicKey::from(vectors::hex(test.at("pub_key"))), vectors::hex(test.at("message")),
                   Signature::from(vectors::hex(test.at("signature"))), false});
  }
  const auto cctv = vectors::read_json("cctv-ed25519/ed25519vectors.json");
  for (const auto& test : cctv.as_array()) {
    const std::string message = vectors::text(test.at("msg"));
    out.push_back({PublicKey::from(vectors::hex(test.at("key"))), Bytes(message.begin(), message.end()),
                   Signature::from(vectors::hex(test.at("sig"))), test.at("number").as_int64() == 305});
  }
  return out;
}

#define CIRCULA_NEEDS_ALL_VECTORS()                      \
  CIRCULA_NEEDS_VECTORS("wycheproof/ed25519_test.json"); \
  CIRCULA_NEEDS_VECTORS("ed25519-speccheck/cases.json"); \
  CIRCULA_NEEDS_VECTORS("cctv-ed25519/ed25519vectors.json")

class Ed25519Batch : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_TRUE(init()); }

  std::vector<bool> verify(const std::vector<Vector>& batch) {
    std::vector<VerifyJob> jobs;
    for (const Vector& one : batch) jobs.push_back(one.job());
    return verifier_.verify(jobs);
  }
  BatchVerifier verifier_;
};

TEST_F(Ed25519Batch, each_vector_of_a_valid_key_has_its_answer_from_the_equation) {
  CIRCULA_NEEDS_ALL_VECTORS();
  int computed = 0, accepted = 0;
  for (const Vector& one : all_vectors()) {
    if (!is_valid_key(one.key)) continue;
    const PointMultiples key(decode_point(one.key).value(), 4);
    const VerifyJob job = one.job();
    const PreparedJob prepared{&job, &key};
    const bool holds = do_equations_hold({&prepared, 1}).front();
    EXPECT_EQ(holds, one.is_valid) << to_hex(one.signature);
    ++computed;
    accepted += holds ? 1 : 0;
  }
  EXPECT_GT(computed, 150);
  EXPECT_EQ(accepted, 89);
}

// A batch is a window on all vectors, each followed by a good signature, and moves on by one, so that each comes
// to every place. That takes minutes; without a soak the window moves in longer steps.
TEST_F(Ed25519Batch, each_vector_has_its_answer_anywhere_in_a_batch) {
  CIRCULA_NEEDS_ALL_VECTORS();
  const SigningKey good = SigningKey::generate();
  std::vector<Vector> ring;
  for (const Vector& one : all_vectors()) {
    ring.push_back(one);
    ring.push_back({good.public_key(), one.message, good.sign(one.message), true});
  }
  for (std::size_t size = 2; size <= 4'096; size *= 2) {
    const std::size_t step = soaks() ? 1 : size < 64 ? 331 : 2'011;  // primes: odd places and even ones
    for (std::size_t first = 0; first < ring.size(); first += step) {
      std::vector<Vector> batch;
      std::vector<bool> expected;
      for (std::size_t i = 0; i < size; ++i) {
        batch.push_back(ring[(first + i) % ring.size()]);
        expected.push_back(batch.back().is_valid);
      }
      ASSERT_EQ(verify(batch), expected) << "size " << size << ", from " << first;
    }
  }
}

TEST_F(Ed25519Batch, answers_as_the_single_check_does) {
  SignatureCases cases(1, 0);
  std::vector<PointMultiples> prepared;
  for (const PublicKey& key : cases.keys()) prepared.emplace_back(decode_point(key).value(), 4);
  int valid = 0;
  const int rounds = soaks() ? 10'000 : 40;
  for (int round = 0; round < rounds; ++round) {
    std::vector<SignatureCase> made;
    for (int i = 0; i < 50; ++i) made.push_back(cases.next());
    std::vector<VerifyJob> jobs;
    std::vector<PreparedJob> with_keys;
    std::vector<bool> expected;
    for (const SignatureCase& one : made) {
      jobs.push_back(one.job(cases.keys()[one.key]));
      expected.push_back(one.is_valid);
      valid += one.is_valid ? 1 : 0;
    }
    for (std::size_t i = 0; i < made.size(); ++i) with_keys.push_back({&jobs[i], &prepared[made[i].key]});
    ASSERT_EQ(verify_batch(jobs), expected) << round;
    ASSERT_EQ(do_equations_hold(with_keys), expected) << round;
    ASSERT_EQ(verifier_.verify(jobs), expected) << round;
  }
  EXPECT_GT(valid, rounds * 25);
}

TEST_F(Ed25519Batch, a_key_that_is_off_by_a_small_order_is_never_prepared) {
  const SigningKey key = SigningKey::generate();
  const Signature signature = key.sign("text");
  Point off = decode_point(key.public_key()).value();
  off = point(add(off, decode_point(points_of_small_order()[4]).value()));
  const std::vector<VerifyJob> jobs = {
      {PublicKey::from(encode_points({&off, 1}).front()), as_bytes("text"), signature},
      {key.public_key(), as_bytes("text"), signature}};
  for (int n = 0; n < 10; ++n) EXPECT_EQ(verifier_.verify(jobs), (std::vector<bool>{false, true}));
}

TEST_F(Ed25519Batch, prepares_keys_that_sign_often_and_forgets_those_of_long_ago) {
  PreparedKeys keys;
  const SigningKey often = SigningKey::generate();
  for (unsigned n = 0; n < PreparedKeys::kUsesBefore; ++n) {
    EXPECT_EQ(keys.find(often.public_key()), nullptr);
    keys.count_use(often.public_key());
  }
  const auto prepared = keys.find(often.public_key());
  ASSERT_NE(prepared, nullptr);
  std::size_t others = 0;
  const auto let_another_sign = [&] {  // once each, so that none is prepared
    PublicKey key{};
    key[0] = static_cast<std::uint8_t>(++others);
    key[1] = static_cast<std::uint8_t>(others >> 8);
    keys.count_use(key);
  };
  for (std::size_t n = 0; n < 2 * PreparedKeys::kKeysMax; ++n) {
    let_another_sign();
    ASSERT_NE(keys.find(often.public_key()), nullptr) << n;
  }
  for (std::size_t n = 0; n < PreparedKeys::kKeysMax; ++n) let_another_sign();
  EXPECT_EQ(keys.find(often.public_key()), nullptr);
}

TEST_F(Ed25519Batch, threads_share_it) {
  std::vector<SigningKey> keys;
  for (int i = 0; i < 4; ++i) keys.push_back(SigningKey::generate());
  std::vector<std::thread> threads;
  for (int thread = 0; thread < 4; ++thread) {
    threads.emplace_back([&] {
      for (int n = 0; n < 20; ++n) {
        std::vector<VerifyJob> jobs;
        for (const SigningKey& key : keys)
          jobs.push_back({key.public_key(), as_bytes("text"), key.sign("text")});
        Signature altered = Signature::from(jobs[1].signature.view());
        altered[0] ^= 1;
        jobs[1].signature = altered;
        EXPECT_EQ(verifier_.verify(jobs), (std::vector<bool>{true, false, true, true}));
      }
    });
  }
  for (std::thread& thread : threads) thread.join();
}

}  // namespace
}  // namespace circula::crypto
