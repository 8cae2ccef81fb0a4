#include "crypto/ed25519.h"

#include <sodium.h>

#include <mutex>
#include <new>
#include <utility>

#include "crypto/ed25519_arithmetic.h"
#include "crypto/keyed_hash.h"
#include "crypto/prime_subgroup.h"
#include "crypto/sm2.h"

namespace circula::crypto {
namespace {

// Remembers keys that passed the point check: 16,384 keys are 512 KiB, more than the active keys of any
// consortium; a key that falls out costs one check, as much as two signatures. A slot is chosen with a secret
// hash, so nobody can aim at another's slot.
class GoodKeys {
 public:
  GoodKeys() : keys_(kSlots) {}

  [[nodiscard]] bool contains(const PublicKey& key) const {
    const std::size_t slot = slot_of(key);
    const std::lock_guard lock(mutex_);
    return keys_[slot] == key;
  }
  void insert(const PublicKey& key) {
    const std::size_t slot = slot_of(key);
    const std::lock_guard lock(mutex_);
    keys_[slot] = key;
  }

 private:
  static constexpr std::size_t kSlots = 16'384;

  [[nodiscard]] std::size_t slot_of(const PublicKey& key) const { return hash_(key) % kSlots; }

  const KeyedHash hash_;
  mutable std::mutex mutex_;
  std::vector<PublicKey> keys_;  // guarded by mutex_; all zeros, which is no valid point, marks a free slot
};

GoodKeys& good_keys() {
  static GoodKeys keys;
  return keys;
}

void ensure_sodium() {
  // sodium_init is idempotent and thread-safe; here so that a key made before init() is sound as well.
  static const bool started = sodium_init() >= 0;
  if (!started) throw std::bad_alloc();
}

}  // namespace

Result<void> init() {
  if (sodium_init() < 0)
    return Error{Fault::kEnvironment, "cannot initialise libsodium: no source of random bytes"};
  return {};
}

void random_bytes(std::span<std::uint8_t> out) {
  ensure_sodium();
  randombytes_buf(out.data(), out.size());
}

SigningKey SigningKey::generate() {
  std::array<std::uint8_t, kSeedBytes> seed;
  random_bytes(seed);
  SigningKey key = from_seed(seed);
  sodium_memzero(seed.data(), seed.size());
  return key;
}

SigningKey SigningKey::from_seed(std::span<const std::uint8_t, kSeedBytes> seed) {
  ensure_sodium();
  SigningKey key;
  key.secret_ = static_cast<std::uint8_t*>(sodium_malloc(arithmetic::kSecretBytes));
  if (key.secret_ == nullptr) throw std::bad_alloc();
  crypto_sign_seed_keypair(key.public_key_.data(), key.secret_, seed.data());
  return key;
}

SigningKey::SigningKey(SigningKey&& other) noexcept
    : secret_(std::exchange(other.secret_, nullptr)), public_key_(other.public_key_) {}

SigningKey& SigningKey::operator=(SigningKey&& other) noexcept {
  std::swap(secret_, other.secret_);
  std::swap(public_key_, other.public_key_);
  return *this;
}

SigningKey::~SigningKey() { sodium_free(secret_); }  // wipes before it frees

Signature SigningKey::sign(ByteView message) const {
  assert(secret_ != nullptr);
  return arithmetic::sign(secret_, message);
}

std::span<const std::uint8_t, SigningKey::kSeedBytes> SigningKey::seed() const {
  assert(secret_ != nullptr);
  return std::span<const std::uint8_t, kSeedBytes>(secret_, kSeedBytes);
}

bool is_valid_key(const PublicKey& key) {
  ensure_sodium();
  if (key == PublicKey{}) return false;  // of small order, and the cache's mark of a free slot
  if (good_keys().contains(key)) return true;
  if (!is_in_prime_subgroup(key)) return false;
  good_keys().insert(key);
  return true;
}

std::vector<bool> verify_batch(std::span<const VerifyJob> jobs) {
  std::vector<bool> verdicts(jobs.size());
  for (std::size_t i = 0; i < jobs.size(); ++i) {
    const auto& [key, message, signature] = jobs[i];
    verdicts[i] =
        signature.is_sm2()
            ? verify_sm2(key, message, Sm2Signature::from(signature.view()))
            : is_valid_key(key) && arithmetic::accepts(key, message, Signature::from(signature.view()));
  }
  return verdicts;
}

}  // namespace circula::crypto
