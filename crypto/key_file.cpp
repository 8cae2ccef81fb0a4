#include "crypto/key_file.h"

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/x509.h>

#include "crypto/key_decoder.h"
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

Error library_fault(const UserMessage& what) {
  return {Fault::kEnvironment, UserMessage("{}: {}", what, take_openssl_error())};
}

// A key file is PKCS#8 in PEM, which the SDK reads too. For any other content, the error names what it is.
Result<PemBlock> first_pkcs8_block(std::string_view pem) {
  std::string_view rest = pem;
  if (auto block = take_pem_block(rest)) {
    if (block->label == kPlainLabel || block->label == kEncryptedLabel) return std::move(*block);
    const Wiped wiped(block->der);
  }
  const auto key = decode_key(pem, std::nullopt, Scheme::kSm2);
  if (!key && key.error().fault != Fault::kPassphrase) return key.error();
  return Error{Fault::kInvalidKey, "expected PKCS#8 in PEM; convert the key with `circula key import`"};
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
  const Wiped wiped(*pem);
  return write_private_file(path, *pem);
}

template <auto parse>
auto read_pem(const std::filesystem::path& path, std::optional<std::string_view> passphrase)
    -> decltype(parse({}, {})) {
  Result<std::string> pem = read_private_file(path, kMaxKeyFileBytes);
  if (!pem) return pem.error();
  const Wiped wiped(*pem);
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
  if (pem.size() > kMaxKeyFileBytes) return Error{Fault::kInvalidKey, "more than 16384 bytes"};
  CIRCULA_TRY(auto block, first_pkcs8_block(pem));
  const Wiped wiped(block.der);
  return decode_key(as_text(block.der), passphrase);
}

Result<SigningKey> key_from_pem(std::string_view pem, std::optional<std::string_view> passphrase) {
  CIRCULA_TRY(auto key, member_key_from_pem(pem, passphrase));
  if (auto* ed25519 = std::get_if<SigningKey>(&key)) return std::move(*ed25519);
  return Error{Fault::kInvalidKey, "expected an Ed25519 key"};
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
  const Wiped wiped(*pem);
  Result<PemBlock> block = first_pkcs8_block(*pem);
  if (!block) return Error{block.error().fault, UserMessage("{}: {}", path.string(), block.error().detail)};
  const Wiped wiped_der(block->der);
  return block->label == kEncryptedLabel;
}

}  // namespace circula::crypto
