#include "crypto/key_decoder.h"

#include <openssl/evp.h>
#include <openssl/pem.h>
#include <openssl/pkcs12.h>
#include <openssl/provider.h>
#include <openssl/x509.h>

#include <cctype>

#include "crypto/encoding.h"
#include "crypto/openssl.h"
#include "crypto/try.h"

namespace circula::crypto {
namespace {

constexpr std::size_t kSecretBytes = 32;
constexpr std::string_view kPemStart = "-----BEGIN";

using Passphrase = std::optional<std::string_view>;
using CipherContext = Owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free>;
using DecodedKey = Owned<EVP_PKEY, EVP_PKEY_free>;

void free_fields(ASN1_SEQUENCE_ANY* fields) { sk_ASN1_TYPE_pop_free(fields, ASN1_TYPE_free); }
void free_safes(STACK_OF(PKCS7) * safes) { sk_PKCS7_pop_free(safes, PKCS7_free); }
void free_bags(STACK_OF(PKCS12_SAFEBAG) * bags) { sk_PKCS12_SAFEBAG_pop_free(bags, PKCS12_SAFEBAG_free); }

// Null unless the bytes start with that structure.
template <auto decode, auto free_function>
auto parsed(ByteView der) {
  const std::uint8_t* at = der.data();
  auto* object = decode(nullptr, &at, static_cast<long>(der.size()));
  return Owned<std::remove_pointer_t<decltype(object)>, free_function>(object);
}

template <auto encode, class T>
Bytes to_der_bytes(const T* object) {
  const int size = encode(object, nullptr);
  require_success(size > 0);
  Bytes der(static_cast<std::size_t>(size));
  std::uint8_t* at = der.data();
  encode(object, &at);
  return der;
}

ByteView octets_of(const ASN1_STRING* text) {
  return {ASN1_STRING_get0_data(text), static_cast<std::size_t>(ASN1_STRING_length(text))};
}

std::string object_name(const ASN1_OBJECT* object) {
  std::array<char, 128> name{};
  OBJ_obj2txt(name.data(), name.size(), object, 0);
  return name.data();
}

Error unusable(UserMessage detail) { return {Fault::kInvalidKey, std::move(detail)}; }

Error unknown_format() {
  return unusable(
      "the file is damaged, or is not a private key in PKCS#8, SEC 1, PKCS#12 or 64 hexadecimal digits");
}

Error no_private_key(const UserMessage& found) {
  return unusable(UserMessage("expected a private key, found {}", found));
}

Error several_keys(std::size_t count) {
  return unusable(
      UserMessage("the file contains {} private keys; save the signing key in a file of its own", count));
}

Error other_algorithm(const std::string& name) {
  return unusable(UserMessage("expected an Ed25519 or SM2 key, found {}", name));
}

Error mismatched_halves() {
  return unusable("the public key in the file does not match its private key; export the key again");
}

Error unsupported_encryption(const std::string& name) {
  return unusable(UserMessage(
      "the file's encryption ({}) is not supported; export the key again with AES-256-CBC or SM4-CBC", name));
}

Error missing_passphrase() {
  return {Fault::kPassphrase, "the key file is encrypted and requires a passphrase"};
}

Error wrong_passphrase() { return {Fault::kPassphrase, "wrong passphrase for the key file"}; }

// GmSSL identifies HMAC-SM3 by the first number, and newer releases of OpenSSL by the second. OpenSSL 3.0 knows neither.
void register_hmac_sm3() {
  [[maybe_unused]] static const bool is_registered = [] {
    for (const char* number : {"1.2.156.10197.1.401.2", "1.2.156.10197.1.401.3.1"}) {
      const int known = OBJ_txt2nid(number);
      const int id = known != NID_undef ? known : OBJ_create(number, number, number);
      require_success(EVP_PBE_alg_add_type(EVP_PBE_TYPE_PRF, id, -1, NID_sm3, nullptr) == 1);
      // Sorts OpenSSL's table, which the first lookup would otherwise do without a lock.
      EVP_PBE_find(EVP_PBE_TYPE_PRF, id, nullptr, nullptr, nullptr);
    }
    return true;
  }();
}

// For PBES2: the key derivation, its hash and the cipher.
std::string encryption_name(const X509_ALGOR& encryption) {
  const Owned<PBE2PARAM, PBE2PARAM_free> parts(
      static_cast<PBE2PARAM*>(ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBE2PARAM), encryption.parameter)));
  if (!parts) return object_name(encryption.algorithm);
  const Owned<PBKDF2PARAM, PBKDF2PARAM_free> derivation(static_cast<PBKDF2PARAM*>(
      ASN1_TYPE_unpack_sequence(ASN1_ITEM_rptr(PBKDF2PARAM), parts->keyfunc->parameter)));
  std::string name = object_name(parts->keyfunc->algorithm) + ", ";
  if (derivation && derivation->prf != nullptr) name += object_name(derivation->prf->algorithm) + ", ";
  return name + object_name(parts->encryption->algorithm);
}

// Whether the bytes start with an ASN.1 sequence, and at most `spare` bytes follow it.
bool is_sequence(ByteView bytes, long spare) {
  const std::uint8_t* at = bytes.data();
  long length = 0;
  int tag = 0, tag_class = 0;
  const int form = ASN1_get_object(&at, &length, &tag, &tag_class, std::ssize(bytes));
  if (tag != V_ASN1_SEQUENCE || tag_class != V_ASN1_UNIVERSAL) return false;
  const bool is_indefinite = form == (V_ASN1_CONSTRUCTED | 1);
  return is_indefinite || (form == V_ASN1_CONSTRUCTED && bytes.data() + bytes.size() - at - length <= spare);
}

// Padding alone would let 1 wrong passphrase in 256 pass, and RC4 has none.
Result<Bytes> decrypt_sequence(const CipherContext& cipher, ByteView data) {
  const int block = EVP_CIPHER_CTX_get_block_size(cipher.get());
  if (std::ssize(data) % block != 0) return unknown_format();
  Bytes plain(data.size() + EVP_MAX_BLOCK_LENGTH);
  const Wiped wiped(plain);
  int size = 0, last = 0;
  if (EVP_DecryptUpdate(cipher.get(), plain.data(), &size, data.data(), static_cast<int>(data.size())) != 1 ||
      EVP_DecryptFinal_ex(cipher.get(), plain.data() + size, &last) != 1)
    return wrong_passphrase();
  const ByteView result(plain.begin(), plain.begin() + size + last);
  if (!is_sequence(result, block - 1)) return wrong_passphrase();
  return Bytes(result.begin(), result.end());
}

Result<Bytes> decrypt_pbe(const X509_ALGOR& encryption, const ASN1_STRING* data, Passphrase passphrase) {
  if (!passphrase) return missing_passphrase();
  register_hmac_sm3();
  const CipherContext cipher(created(EVP_CIPHER_CTX_new()));
  if (EVP_PBE_CipherInit(encryption.algorithm, passphrase->data(), static_cast<int>(passphrase->size()),
                         encryption.parameter, cipher.get(), 0) != 1)
    return unsupported_encryption(encryption_name(encryption));
  return decrypt_sequence(cipher, octets_of(data));
}

Result<Bytes> decrypt_traditional(PemBlock& block, Passphrase passphrase) {
  EVP_CIPHER_INFO info{};
  const CipherContext cipher(created(EVP_CIPHER_CTX_new()));
  if (PEM_get_EVP_CIPHER_INFO(block.header.data(), &info) != 1 ||
      EVP_DecryptInit(cipher.get(), info.cipher, nullptr, info.iv) != 1) {
    const std::string last_field = block.header.substr(block.header.rfind(' ') + 1);  // DEK-Info: CIPHER,IV
    return unsupported_encryption(last_field.substr(0, last_field.find_first_of(",\n")));
  }
  if (!passphrase) return missing_passphrase();
  std::array<std::uint8_t, EVP_MAX_KEY_LENGTH> key{};
  const Wiped wiped(key);
  if (EVP_BytesToKey(info.cipher, EVP_md5(), info.iv, as_bytes(*passphrase).data(),
                     static_cast<int>(passphrase->size()), 1, key.data(), nullptr) == 0 ||
      EVP_DecryptInit_ex(cipher.get(), nullptr, nullptr, key.data(), nullptr) != 1)
    return unsupported_encryption(SN_md5);
  return decrypt_sequence(cipher, block.der);
}

Result<MemberKey> from_evp(EVP_PKEY& key) {
  std::array<std::uint8_t, kSecretBytes> seed{};
  const Wiped wiped(seed);
  if (std::size_t size = seed.size(); EVP_PKEY_get_id(&key) == EVP_PKEY_ED25519) {
    require_success(EVP_PKEY_get_raw_private_key(&key, seed.data(), &size) == 1);
    return MemberKey(SigningKey::from_seed(seed));
  }
  std::array<char, 64> curve{};
  if (EVP_PKEY_get_group_name(&key, curve.data(), curve.size(), nullptr) != 1)
    return other_algorithm(EVP_PKEY_get0_type_name(&key));
  if (std::string_view(curve.data()) != SN_sm2) return other_algorithm(curve.data());
  const Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> context(created(EVP_PKEY_CTX_new(&key, nullptr)));
  if (EVP_PKEY_private_check(context.get()) == 0)
    return unusable("the private key is outside the range of the SM2 curve");
  if (auto sm2 = Sm2Key::from_openssl(key)) return MemberKey(std::move(*sm2));
  return mismatched_halves();
}

Result<MemberKey> from_pkcs8(const PKCS8_PRIV_KEY_INFO& info) {
  const DecodedKey key(EVP_PKCS82PKEY(&info));
  if (key) return from_evp(*key);
  return unusable("the key is damaged, or has an unknown algorithm or curve");
}

// The key's own parameters, if it has any, override the SM2 curve of the wrapper.
Result<MemberKey> from_sec1(ByteView der) {
  const Owned<PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free> info(created(PKCS8_PRIV_KEY_INFO_new()));
  auto* copy = static_cast<std::uint8_t*>(created(OPENSSL_memdup(der.data(), der.size())));
  require_success(PKCS8_pkey_set0(info.get(), OBJ_nid2obj(NID_X9_62_id_ecPublicKey), 0, V_ASN1_OBJECT,
                                  OBJ_nid2obj(NID_sm2), copy, static_cast<int>(der.size())) == 1);
  return from_pkcs8(*info);
}

Result<MemberKey> from_secret(ByteView secret, std::optional<Scheme> scheme) {
  if (!scheme)
    return unusable(
        "the file contains only a 32-byte value, which does not identify its scheme; if it is a private key, "
        "specify --scheme sm2 or --scheme ed25519");
  if (scheme == Scheme::kEd25519) return MemberKey(SigningKey::from_seed(secret.first<kSecretBytes>()));
  std::array<std::uint8_t, 7 + kSecretBytes> sec1{0x30, 0x25, 0x02, 0x01, 0x01, 0x04, 0x20};
  const Wiped wiped(sec1);
  std::ranges::copy(secret, sec1.end() - kSecretBytes);
  return from_sec1(sec1);
}

// Version 2 (RFC 5958) appends the public key. Bouncy Castle writes it for Ed25519, and OpenSSL 3.0 cannot read it.
Result<MemberKey> from_pkcs8_v2(ASN1_SEQUENCE_ANY& fields) {
  const Owned<ASN1_TYPE, ASN1_TYPE_free> last(sk_ASN1_TYPE_pop(&fields));
  Bytes der = to_der_bytes<i2d_ASN1_SEQUENCE_ANY>(&fields);
  const Wiped wiped(der);
  const auto info = parsed<d2i_PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free>(der);
  if (!info || last->type != V_ASN1_OTHER) return unknown_format();
  CIRCULA_TRY(auto key, from_pkcs8(*info));
  const std::string_view stated = as_text(octets_of(last->value.asn1_string));
  const auto is_stated = [&](const auto& one) {
    return stated.find(one.public_key().text()) != std::string_view::npos;
  };
  if (!std::visit(is_stated, key)) return mismatched_halves();
  return key;
}

Result<MemberKey> from_plain_der(ByteView der, std::optional<Scheme> scheme) {
  if (const auto info = parsed<d2i_PKCS8_PRIV_KEY_INFO, PKCS8_PRIV_KEY_INFO_free>(der))
    return from_pkcs8(*info);
  if (parsed<d2i_X509, X509_free>(der)) return no_private_key("a certificate");
  if (parsed<d2i_X509_PUBKEY, X509_PUBKEY_free>(der)) return no_private_key("a public key");
  const auto fields = parsed<d2i_ASN1_SEQUENCE_ANY, free_fields>(der);
  const int count = fields ? sk_ASN1_TYPE_num(fields.get()) : 0;
  if (count < 2) return unknown_format();
  const int second = sk_ASN1_TYPE_value(fields.get(), 1)->type;
  if (second == V_ASN1_SEQUENCE) return from_pkcs8_v2(*fields);
  if (second == V_ASN1_OCTET_STRING) {
    // Without parameters, a public key still proves the curve.
    if (count > 2 || scheme == Scheme::kSm2) return from_sec1(der);
    return unusable("the key does not identify its curve; if it is an SM2 key, specify --scheme sm2");
  }
  const auto other = parsed<d2i_AutoPrivateKey, EVP_PKEY_free>(der);
  if (!other) return unknown_format();
  return from_evp(*other);
}

Result<MemberKey> from_decrypted(Result<Bytes> der, std::optional<Scheme> scheme = std::nullopt) {
  if (!der) return der.error();
  const Wiped wiped(*der);
  return from_plain_der(*der, scheme);
}

Result<MemberKey> from_encrypted_pkcs8(const X509_SIG& encrypted, Passphrase passphrase) {
  const X509_ALGOR* encryption = nullptr;
  const ASN1_OCTET_STRING* data = nullptr;
  X509_SIG_get0(&encrypted, &encryption, &data);
  return from_decrypted(decrypt_pbe(*encryption, data, passphrase));
}

// Returns the passphrase as the file encodes it: PKCS#12 distinguishes an empty one from a null one.
Result<std::string_view> check_mac(PKCS12& file, std::string_view passphrase) {
  if (PKCS12_mac_present(&file) == 0) return passphrase;
  ERR_clear_error();
  if (PKCS12_verify_mac(&file, passphrase.data(), static_cast<int>(passphrase.size())) == 1)
    return passphrase;
  if (passphrase.empty() && PKCS12_verify_mac(&file, nullptr, 0) == 1) return std::string_view();
  if (ERR_GET_REASON(ERR_peek_last_error()) != PKCS12_R_MAC_GENERATION_ERROR) return wrong_passphrase();
  const X509_ALGOR* mac = nullptr;
  PKCS12_get0_mac(nullptr, &mac, nullptr, nullptr, &file);
  return unsupported_encryption(object_name(mac->algorithm));
}

using Bags = Owned<STACK_OF(PKCS12_SAFEBAG), free_bags>;

Result<Bags> open_safe(PKCS7& safe, std::string_view passphrase) {
  if (safe.d.ptr == nullptr) return unknown_format();
  Bags bags;
  if (!PKCS7_type_is_encrypted(&safe)) {
    bags.reset(PKCS12_unpack_p7data(&safe));
  } else if (const PKCS7_ENC_CONTENT* content = safe.d.encrypted->enc_data; content->enc_data != nullptr) {
    CIRCULA_TRY(auto der, decrypt_pbe(*content->algorithm, content->enc_data, passphrase));
    const Wiped wiped(der);
    const std::uint8_t* at = der.data();
    bags.reset(reinterpret_cast<STACK_OF(PKCS12_SAFEBAG)*>(
        ASN1_item_d2i(nullptr, &at, static_cast<long>(der.size()), ASN1_ITEM_rptr(PKCS12_SAFEBAGS))));
  }
  if (!bags) return unknown_format();
  return bags;
}

// PKCS12_parse() would silently take the first of several keys, and reports every failure alike.
Result<MemberKey> from_pkcs12(PKCS12& file, Passphrase given) {
  if (!given) return missing_passphrase();
  const Owned<STACK_OF(PKCS7), free_safes> safes(PKCS12_unpack_authsafes(&file));
  if (!safes) return unknown_format();
  CIRCULA_TRY(const auto passphrase, check_mac(file, *given));
  std::vector<Result<MemberKey>> keys;
  std::optional<Result<MemberKey>> unreadable;  // certificates often use RC2, which OpenSSL may lack
  for (int safe = 0; safe < sk_PKCS7_num(safes.get()); ++safe) {
    auto opened = open_safe(*sk_PKCS7_value(safes.get(), safe), passphrase);
    if (!opened && !unreadable) unreadable = opened.error();
    const Bags bags = opened ? std::move(*opened) : nullptr;
    for (int at = 0; at < sk_PKCS12_SAFEBAG_num(bags.get()); ++at) {
      const PKCS12_SAFEBAG* bag = sk_PKCS12_SAFEBAG_value(bags.get(), at);
      if (const auto* plain = PKCS12_SAFEBAG_get0_p8inf(bag)) keys.push_back(from_pkcs8(*plain));
      if (const auto* encrypted = PKCS12_SAFEBAG_get0_pkcs8(bag))
        keys.push_back(from_encrypted_pkcs8(*encrypted, passphrase));
    }
  }
  if (keys.empty()) return unreadable ? *std::move(unreadable) : no_private_key("a certificate");
  if (keys.size() > 1) return several_keys(keys.size());
  return std::move(keys.front());
}

Result<MemberKey> from_binary(ByteView bytes, Passphrase passphrase, std::optional<Scheme> scheme) {
  if (bytes.size() == kSecretBytes) return from_secret(bytes, scheme);
  if (const auto encrypted = parsed<d2i_X509_SIG, X509_SIG_free>(bytes))
    return from_encrypted_pkcs8(*encrypted, passphrase);
  if (const auto file = parsed<d2i_PKCS12, PKCS12_free>(bytes)) return from_pkcs12(*file, passphrase);
  const bool is_point = (bytes.size() == 1 + kSecretBytes && (bytes[0] == 2 || bytes[0] == 3)) ||
                        (bytes.size() == 1 + 2 * kSecretBytes && bytes[0] == 4);
  if (is_point) return no_private_key("a public key");
  return from_plain_der(bytes, scheme);
}

Result<MemberKey> from_pem(std::string_view text, Passphrase passphrase, std::optional<Scheme> scheme) {
  std::size_t count = 0;
  std::string_view key_text;
  std::string label;
  while (text.find(kPemStart) != std::string_view::npos) {
    const std::string_view from = text;
    auto block = take_pem_block(text);
    if (!block) return unusable("a PEM block is incomplete, or has lost its line breaks");
    const Wiped wiped(block->der);
    label = block->label;
    if (label == "OPENSSH PRIVATE KEY") return unusable("OpenSSH's key format is not supported");
    if (!label.ends_with("PRIVATE KEY")) continue;
    key_text = from;
    ++count;
  }
  if (count > 1) return several_keys(count);
  auto block = take_pem_block(key_text);
  if (!block) return no_private_key(std::string_view(label));
  const Wiped wiped(block->der);
  if (block->header.empty()) return from_binary(block->der, passphrase, scheme);
  return from_decrypted(decrypt_traditional(*block, passphrase), scheme);
}

// Decodes hexadecimal or Base64. Java prints an SM2 secret as a signed number: it adds a zero byte if the first bit
// is set, and drops leading zeros.
Result<Bytes> from_text(std::string_view content, std::optional<Scheme> scheme) {
  constexpr std::size_t kShortestSecretBytes = 30;
  const bool may_be_number = scheme != Scheme::kEd25519;
  std::string text(content), digits = "0" + text;
  const Wiped wiped_text(text), wiped_digits(digits);
  std::erase_if(text, [](unsigned char c) { return std::isspace(c) != 0; });
  const std::size_t prefix = text.starts_with("0x") ? 2 : 0;
  digits.resize(may_be_number ? text.size() % 2 : 0);
  for (std::size_t at = prefix; at < text.size(); ++at)
    digits += static_cast<char>(std::tolower(static_cast<unsigned char>(text[at])));
  Result<Bytes> bytes = from_hex(digits);
  if (!bytes) bytes = from_base64(text);
  if (!bytes || !may_be_number) return bytes;
  if (bytes->size() == 1 + kSecretBytes && bytes->front() == 0) bytes->erase(bytes->begin());
  if (bytes->size() >= kShortestSecretBytes && bytes->size() < kSecretBytes)
    bytes->insert(bytes->begin(), kSecretBytes - bytes->size(), 0);
  return bytes;
}

Result<MemberKey> from_content(std::string_view content, Passphrase passphrase,
                               std::optional<Scheme> scheme) {
  if (constexpr std::string_view kByteOrderMark = "\xEF\xBB\xBF"; content.starts_with(kByteOrderMark))
    content.remove_prefix(kByteOrderMark.size());
  if (content.find(kPemStart) != std::string_view::npos) return from_pem(content, passphrase, scheme);
  Result<Bytes> bytes = from_text(content, scheme);
  if (!bytes) return from_binary(as_bytes(content), passphrase, scheme);
  const Wiped wiped(*bytes);
  return from_binary(*bytes, passphrase, scheme);
}

}  // namespace

Wiped::~Wiped() { OPENSSL_cleanse(bytes_.data(), bytes_.size()); }

std::optional<PemBlock> take_pem_block(std::string_view& text) {
  if (text.empty()) return std::nullopt;
  const Owned<BIO, BIO_free_all> input(created(BIO_new_mem_buf(text.data(), static_cast<int>(text.size()))));
  char* label = nullptr;
  char* header = nullptr;
  unsigned char* der = nullptr;
  long length = 0;
  const bool is_read = PEM_read_bio(input.get(), &label, &header, &der, &length) == 1;
  ERR_clear_error();
  if (!is_read) return std::nullopt;
  PemBlock block{label, header, Bytes(der, der + length)};
  OPENSSL_free(label);
  OPENSSL_free(header);
  OPENSSL_clear_free(der, static_cast<std::size_t>(length));
  text.remove_prefix(text.size() - BIO_ctrl_pending(input.get()));
  return block;
}

Result<MemberKey> decode_key(std::string_view content, Passphrase passphrase, std::optional<Scheme> scheme) {
  auto key = from_content(content, passphrase, scheme);
  ERR_clear_error();
  return key;
}

void enable_legacy_ciphers() { OSSL_PROVIDER_try_load(nullptr, "legacy", 1); }

}  // namespace circula::crypto
