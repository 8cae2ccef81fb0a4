#include "crypto/key_file.h"

#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509.h>
#include <sodium.h>

#include "crypto/openssl.h"
#include "crypto/private_file.h"
#include "crypto/try.h"

namespace circula::crypto {
namespace {

constexpr std::size_t kMaxKeyFileBytes = 16 * 1024;  // a key is about 120 bytes, encrypted about 320
constexpr int kPbkdf2Iterations = 600'000;           // OWASP's figure for PBKDF2-HMAC-SHA-256, 2023
constexpr std::string_view kPlainLabel = "PRIVATE KEY";
constexpr std::string_view kEncryptedLabel = "ENCRYPTED PRIVATE KEY";

using Bio = Owned<BIO, BIO_free_all>;
using PrivateKey = Owned<EVP_PKEY, EVP_PKEY_free>;
using Pkcs8 = Owned<PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free>;
using EncryptedPkcs8 = Owned<X509_SIG, X509_SIG_free>;

// Wipes a buffer with key material when it goes.
class Wiped {
 public:
  explicit Wiped(std::span<std::uint8_t> bytes) : bytes_(bytes) {}
  Wiped(const Wiped&) = delete;
  Wiped& operator=(const Wiped&) = delete;
  ~Wiped() { sodium_memzero(bytes_.data(), bytes_.size()); }

 private:
  std::span<std::uint8_t> bytes_;
};

Error library_fault(const UserMessage& what) {
  return {Fault::kEnvironment, UserMessage("{}: {}", what, take_openssl_error())};
}

Error not_a_key(const UserMessage& detail) {
  ERR_clear_error();
  return {Fault::kInvalidKey, UserMessage("key file: {}", detail)};
}

// The first PEM block: its label and DER bytes.
struct PemBlock {
  std::string label;
  Bytes der;
};

Result<PemBlock> first_pem_block(std::string_view pem) {
  const Bio input(BIO_new_mem_buf(pem.data(), static_cast<int>(pem.size())));
  if (!input) return library_fault("key file");
  char* label = nullptr;
  char* header = nullptr;
  unsigned char* der = nullptr;
  long length = 0;
  if (PEM_read_bio(input.get(), &label, &header, &der, &length) != 1) {
    return not_a_key("missing PEM block \"-----BEGIN PRIVATE KEY-----\"");
  }
  PemBlock block{label, Bytes(der, der + length)};
  OPENSSL_free(label);
  OPENSSL_free(header);
  OPENSSL_clear_free(der, static_cast<std::size_t>(length));
  return block;
}

Result<Pkcs8> decrypt(const Bytes& der, std::optional<std::string_view> passphrase) {
  const std::uint8_t* at = der.data();
  const EncryptedPkcs8 encrypted(d2i_X509_SIG(nullptr, &at, static_cast<long>(der.size())));
  if (!encrypted) return not_a_key("its encrypted content is not PKCS#8");
  if (!passphrase) return Error{Fault::kPassphrase, "the key file is encrypted and requires a passphrase"};
  Pkcs8 info(PKCS8_decrypt(encrypted.get(), passphrase->data(), static_cast<int>(passphrase->size())));
  ERR_clear_error();
  if (!info) return Error{Fault::kPassphrase, "wrong passphrase for the key file"};
  return info;
}

Result<MemberKey> signing_key_of(const PKCS8_PRIV_KEY_INFO& info) {
  const PrivateKey key(EVP_PKCS82PKEY(&info));
  if (auto sm2 = key ? Sm2Key::from_openssl(*key) : std::nullopt) return MemberKey(std::move(*sm2));
  if (!key || EVP_PKEY_get_id(key.get()) != EVP_PKEY_ED25519)
    return not_a_key("expected a valid Ed25519 or SM2 key");
  std::array<std::uint8_t, SigningKey::kSeedBytes> seed;
  const Wiped wiped(seed);
  std::size_t length = seed.size();
  if (EVP_PKEY_get_raw_private_key(key.get(), seed.data(), &length) != 1 || length != seed.size()) {
    return not_a_key("expected a 32-byte Ed25519 key");
  }
  return MemberKey(SigningKey::from_seed(seed));
}

// PKCS8_encrypt() would take 2,048 iterations.
Result<EncryptedPkcs8> encrypt(PKCS8_PRIV_KEY_INFO& info, std::string_view passphrase) {
  X509_ALGOR* scheme =
      PKCS5_pbe2_set_iv(EVP_aes_256_cbc(), kPbkdf2Iterations, nullptr, 16, nullptr, NID_hmacWithSHA256);
  if (scheme == nullptr) return library_fault("cannot encrypt the key");
  EncryptedPkcs8 encrypted(
      PKCS8_set0_pbe(passphrase.data(), static_cast<int>(passphrase.size()), &info, scheme));
  if (!encrypted) {
    X509_ALGOR_free(scheme);  // on success it belongs to the result
    return library_fault("cannot encrypt the key");
  }
  return encrypted;
}

Result<std::string> pkcs8_pem(const EVP_PKEY* key, std::optional<std::string_view> passphrase) {
  if (passphrase && passphrase->empty()) return Error{Fault::kPassphrase, "the passphrase must not be empty"};
  const Pkcs8 info(key != nullptr ? EVP_PKEY2PKCS8(key) : nullptr);
  const Bio output(BIO_new(BIO_s_secmem()));  // wiped when freed
  if (!info || !output) return library_fault("cannot write the key");
  if (passphrase) {
    const Result<EncryptedPkcs8> encrypted = encrypt(*info, *passphrase);
    if (!encrypted) return encrypted.error();
    if (PEM_write_bio_PKCS8(output.get(), encrypted->get()) != 1)
      return library_fault("cannot write the key");
  } else if (PEM_write_bio_PKCS8_PRIV_KEY_INFO(output.get(), info.get()) != 1) {
    return library_fault("cannot write the key");
  }
  char* data = nullptr;
  const long length = BIO_get_mem_data(output.get(), &data);
  return std::string(data, static_cast<std::size_t>(length));
}

Result<void> write_pem(const std::filesystem::path& path, Result<std::string> pem) {
  if (!pem) return pem.error();
  const Wiped wiped({reinterpret_cast<std::uint8_t*>(pem->data()), pem->size()});
  return write_private_file(path, *pem);
}

template <auto parse>
auto read_pem(const std::filesystem::path& path, std::optional<std::string_view> passphrase)
    -> decltype(parse({}, {})) {
  Result<std::string> pem = read_private_file(path, kMaxKeyFileBytes);
  if (!pem) return pem.error();
  const Wiped wiped({reinterpret_cast<std::uint8_t*>(pem->data()), pem->size()});
  auto key = parse(*pem, passphrase);
  if (!key) return Error{key.error().fault, UserMessage("{}: {}", path.string(), key.error().detail)};
  return key;
}

}  // namespace

Result<std::string> key_to_pem(const SigningKey& key, std::optional<std::string_view> passphrase) {
  const auto seed = key.seed();
  const PrivateKey private_key(
      EVP_PKEY_new_raw_private_key(EVP_PKEY_ED25519, nullptr, seed.data(), seed.size()));
  return pkcs8_pem(private_key.get(), passphrase);
}

Result<MemberKey> member_key_from_pem(std::string_view pem, std::optional<std::string_view> passphrase) {
  if (pem.size() > kMaxKeyFileBytes) return not_a_key("more than 16384 bytes");
  Result<PemBlock> block = first_pem_block(pem);
  if (!block) return block.error();
  const Wiped wiped(block->der);
  if (block->label == kEncryptedLabel) {
    const Result<Pkcs8> info = decrypt(block->der, passphrase);
    if (!info) return info.error();
    return signing_key_of(**info);
  }
  if (block->label != kPlainLabel)
    return not_a_key(UserMessage("expected PRIVATE KEY, found {}", block->label));
  const std::uint8_t* at = block->der.data();
  const Pkcs8 info(d2i_PKCS8_PRIV_KEY_INFO(nullptr, &at, static_cast<long>(block->der.size())));
  if (!info) return not_a_key("its content is not PKCS#8");
  return signing_key_of(*info);
}

Result<SigningKey> key_from_pem(std::string_view pem, std::optional<std::string_view> passphrase) {
  CIRCULA_TRY(auto key, member_key_from_pem(pem, passphrase));
  if (auto* ed25519 = std::get_if<SigningKey>(&key)) return std::move(*ed25519);
  return not_a_key("expected an Ed25519 key");
}

Result<void> write_key_file(const std::filesystem::path& path, const SigningKey& key,
                            std::optional<std::string_view> passphrase) {
  return write_pem(path, key_to_pem(key, passphrase));
}

Result<void> write_key_file(const std::filesystem::path& path, const Sm2Key& key,
                            std::optional<std::string_view> passphrase) {
  return write_pem(path, pkcs8_pem(&key.openssl(), passphrase));
}

Result<SigningKey> read_key_file(const std::filesystem::path& path,
                                 std::optional<std::string_view> passphrase) {
  return read_pem<key_from_pem>(path, passphrase);
}

Result<MemberKey> read_member_key_file(const std::filesystem::path& path,
                                       std::optional<std::string_view> passphrase) {
  return read_pem<member_key_from_pem>(path, passphrase);
}

std::optional<MemberPublicKey> member_public_key(const EVP_PKEY* key) {
  if (key == nullptr) return std::nullopt;
  if (const auto x = sm2_public_key(*key)) return MemberPublicKey{*x, Scheme::kSm2};
  MemberPublicKey ed25519;
  std::size_t size = ed25519.key.size();
  if (EVP_PKEY_get_id(key) != EVP_PKEY_ED25519 ||
      EVP_PKEY_get_raw_public_key(key, ed25519.key.data(), &size) != 1)
    return std::nullopt;
  return ed25519;
}

Result<bool> key_file_is_encrypted(const std::filesystem::path& path) {
  Result<std::string> pem = read_private_file(path, kMaxKeyFileBytes);
  if (!pem) return pem.error();
  const Wiped wiped({reinterpret_cast<std::uint8_t*>(pem->data()), pem->size()});
  Result<PemBlock> block = first_pem_block(*pem);
  if (!block) return Error{block.error().fault, UserMessage("{}: {}", path.string(), block.error().detail)};
  const Wiped wiped_der(block->der);
  return block->label == kEncryptedLabel;
}

}  // namespace circula::crypto
