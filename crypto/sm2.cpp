#include "crypto/sm2.h"

#include <openssl/core_names.h>
#include <openssl/ec.h>
#include <openssl/evp.h>
#include <openssl/param_build.h>

#include <fmt/core.h>

#include "crypto/encoding.h"
#include "crypto/openssl.h"
#include "crypto/sm2_digest.h"

namespace circula::crypto {
namespace {

constexpr int kNumberBytes = 32;
constexpr std::size_t kPointBytes = 1 + 2 * kNumberBytes;
constexpr std::size_t kDerBytesMax = 72;
// The signature carries the parity of y, so a key is only its x coordinate, and fits the 32 bytes that record
// formats have for one.
constexpr std::uint8_t kEvenPrefix = 2;
constexpr std::uint8_t kOddPrefix = 3;

using Number = Owned<BIGNUM, BN_clear_free>;
using KeyContext = Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free>;
using SignaturePair = Owned<ECDSA_SIG, ECDSA_SIG_free>;

// OpenSSL returns 0 both for invalid input and for its own failures. Only the error queue distinguishes them.
// Its SM2 module can report a failed allocation as a malformed signature, which we never pass to it.
bool is_accepted(int status) {
  require_success(status >= 0 && ERR_GET_LIB(ERR_peek_error()) != ERR_LIB_SM2);
  for (; ERR_peek_error() != 0; ERR_get_error()) require_success(!ERR_FATAL_ERROR(ERR_peek_error()));
  return status == 1;
}

Number to_number(ByteView bytes) {
  return Number(created(BN_bin2bn(bytes.data(), static_cast<int>(bytes.size()), nullptr)));
}

// Returns false if the number is too large.
bool put_number(Bytes& out, const BIGNUM* number) {
  out.resize(out.size() + kNumberBytes);
  return BN_bn2binpad(number, &out[out.size() - kNumberBytes], kNumberBytes) == kNumberBytes;
}

Bytes uncompressed(const EC_GROUP* curve, const EC_POINT* point) {
  Bytes out(kPointBytes);
  require_success(EC_POINT_point2oct(curve, point, POINT_CONVERSION_UNCOMPRESSED, out.data(), out.size(),
                                     nullptr) == out.size());
  return out;
}

struct Sm2Library {
  Sm2Library() {
    const Number a(created(BN_new())), b(created(BN_new()));
    put_u16be(z_prefix, 8 * kSm2Identifier.size());
    put_bytes(z_prefix, kSm2Identifier);
    require_success(EC_GROUP_get_curve(curve, nullptr, a.get(), b.get(), nullptr) == 1 &&
                    put_number(z_prefix, a.get()) && put_number(z_prefix, b.get()));
    put_bytes(z_prefix, ByteView(uncompressed(curve, EC_GROUP_get0_generator(curve))).subspan(1));
  }

  OSSL_LIB_CTX* context = created(OSSL_LIB_CTX_new());
  const EVP_MD* sm3 = created(EVP_MD_fetch(context, SN_sm3, nullptr));
  const EC_GROUP* curve = created(EC_GROUP_new_by_curve_name_ex(context, nullptr, NID_sm2));
  Bytes z_prefix;  // the input of Z, up to the public key
};

const Sm2Library& sm2_library() {
  static const auto* const library = new Sm2Library;  // never freed, because threads may outlive main()
  return *library;
}

Digest sm3(std::initializer_list<ByteView> parts) {
  const Owned<EVP_MD_CTX, EVP_MD_CTX_free> hash(created(EVP_MD_CTX_new()));
  require_success(EVP_DigestInit(hash.get(), sm2_library().sm3) == 1);
  for (const ByteView part : parts)
    require_success(EVP_DigestUpdate(hash.get(), part.data(), part.size()) == 1);
  Digest digest;
  require_success(EVP_DigestFinal(hash.get(), digest.data(), nullptr) == 1);
  return digest;
}

// Computes e here, because OpenSSL's releases differ in how they take the identifier.
Digest signed_digest(ByteView point, ByteView message) {
  return sm3({sm3({sm2_library().z_prefix, point.subspan(1)}), message});
}

std::optional<Bytes> decompress(std::uint8_t prefix, const PublicKey& x) {
  if (prefix != kEvenPrefix && prefix != kOddPrefix) return std::nullopt;
  Bytes compressed{prefix};
  put_bytes(compressed, x.view());
  const EC_GROUP* curve = sm2_library().curve;
  const Owned<EC_POINT, EC_POINT_free> point(created(EC_POINT_new(curve)));
  if (!is_accepted(EC_POINT_oct2point(curve, point.get(), compressed.data(), compressed.size(), nullptr)))
    return std::nullopt;
  return uncompressed(curve, point.get());
}

std::shared_ptr<EVP_PKEY> import_key(ByteView point, const BIGNUM* secret = nullptr) {
  const Owned<OSSL_PARAM_BLD, OSSL_PARAM_BLD_free> builder(created(OSSL_PARAM_BLD_new()));
  require_success(
      OSSL_PARAM_BLD_push_utf8_string(builder.get(), OSSL_PKEY_PARAM_GROUP_NAME, SN_sm2, 0) == 1 &&
      OSSL_PARAM_BLD_push_octet_string(builder.get(), OSSL_PKEY_PARAM_PUB_KEY, point.data(), point.size()) ==
          1 &&
      (secret == nullptr || OSSL_PARAM_BLD_push_BN(builder.get(), OSSL_PKEY_PARAM_PRIV_KEY, secret) == 1));
  const Owned<OSSL_PARAM, OSSL_PARAM_free> parameters(created(OSSL_PARAM_BLD_to_param(builder.get())));
  const KeyContext context(created(EVP_PKEY_CTX_new_from_name(sm2_library().context, SN_sm2, nullptr)));
  EVP_PKEY* key = nullptr;
  require_success(EVP_PKEY_fromdata_init(context.get()) == 1 &&
                  EVP_PKEY_fromdata(context.get(), &key, EVP_PKEY_KEYPAIR, parameters.get()) == 1);
  return {key, EVP_PKEY_free};
}

KeyContext context_of(const std::shared_ptr<EVP_PKEY>& key) {
  return KeyContext(created(EVP_PKEY_CTX_new_from_pkey(sm2_library().context, key.get(), nullptr)));
}

// Null if the key lacks the parameter. OpenSSL wipes its copies of a "secure" number.
Number key_parameter(const EVP_PKEY& key, const char* name) {
  Number number(created(BN_secure_new()));
  BIGNUM* place = number.get();
  return EVP_PKEY_get_bn_param(&key, name, &place) == 1 ? std::move(number) : nullptr;
}

std::optional<Bytes> public_point(const EVP_PKEY& key) {
  std::array<char, 64> curve{};
  if (EVP_PKEY_get_group_name(&key, curve.data(), curve.size(), nullptr) != 1 ||
      std::string_view(curve.data()) != SN_sm2)
    return std::nullopt;
  Bytes point{POINT_CONVERSION_UNCOMPRESSED};
  for (const char* name : {OSSL_PKEY_PARAM_EC_PUB_X, OSSL_PKEY_PARAM_EC_PUB_Y}) {
    const Number coordinate = key_parameter(key, name);
    if (!coordinate || !put_number(point, coordinate.get())) return std::nullopt;
  }
  return point;
}

PublicKey x_coordinate(ByteView point) { return PublicKey::from(point.subspan(1, kNumberBytes)); }

Bytes to_der(Number r, Number s) {
  const SignaturePair pair(created(ECDSA_SIG_new()));
  require_success(ECDSA_SIG_set0(pair.get(), r.release(), s.release()) == 1);
  Bytes der(kDerBytesMax);
  std::uint8_t* end = der.data();
  require_success(i2d_ECDSA_SIG(pair.get(), &end) > 0);
  return {der.data(), end};
}

// Returns r || s, or nothing if the encoding is malformed.
Bytes from_der(ByteView der) {
  const std::uint8_t* end = der.data();
  const SignaturePair pair(d2i_ECDSA_SIG(nullptr, &end, static_cast<long>(der.size())));
  Bytes out;
  const bool is_whole = pair && end == der.data() + der.size() &&
                        put_number(out, ECDSA_SIG_get0_r(pair.get())) &&
                        put_number(out, ECDSA_SIG_get0_s(pair.get()));
  return is_whole ? out : Bytes();
}

std::optional<Sm2Signature> with_prefix(std::uint8_t prefix, ByteView pair) {
  Sm2Signature signature{{prefix}};
  if (pair.size() != signature.size() - 1) return std::nullopt;
  std::ranges::copy(pair, signature.begin() + 1);
  return signature;
}

// Conditions 2 and 3 of the acceptance rule.
bool are_admissible(const BIGNUM* r, const BIGNUM* s, const Digest& e) {
  const BIGNUM* order = EC_GROUP_get0_order(sm2_library().curve);
  const Owned<BN_CTX, BN_CTX_free> scratch(created(BN_CTX_new()));
  const Number sum(created(BN_new())), reduced(created(BN_new()));
  require_success(BN_add(sum.get(), r, s) == 1 &&
                  BN_nnmod(reduced.get(), to_number(e).get(), order, scratch.get()) == 1);
  const auto is_in_range = [order](const BIGNUM* value) {
    return BN_is_zero(value) == 0 && BN_cmp(value, order) < 0;
  };
  return is_in_range(r) && is_in_range(s) && BN_cmp(sum.get(), order) != 0 && BN_cmp(r, reduced.get()) != 0;
}

}  // namespace

Digest sm3_leaf_hash(ByteView entry) { return sm3({std::array<std::uint8_t, 1>{0}, entry}); }

Digest sm3_node_hash(const Digest& left, const Digest& right) {
  return sm3({std::array<std::uint8_t, 1>{1}, left, right});
}

Sm2Key::Sm2Key(std::shared_ptr<EVP_PKEY> key) : key_(std::move(key)) {
  auto point = public_point(*key_);
  if (!point) throw LibraryFailure();
  point_ = std::move(*point);
  public_key_ = x_coordinate(point_);
}

Sm2Key Sm2Key::generate() {
  return Sm2Key({created(EVP_PKEY_Q_keygen(sm2_library().context, nullptr, SN_sm2)), EVP_PKEY_free});
}

std::optional<Sm2Key> Sm2Key::from_openssl(const EVP_PKEY& key) {
  const auto point = public_point(key);
  const Number secret = key_parameter(key, OSSL_PKEY_PARAM_PRIV_KEY);
  if (!point || !secret) return std::nullopt;
  auto imported = import_key(*point, secret.get());
  if (EVP_PKEY_check(context_of(imported).get()) != 1) return std::nullopt;
  return Sm2Key(std::move(imported));
}

Sm2Signature Sm2Key::sign(ByteView message) const {
  const Digest e = signed_digest(point_, message);
  const KeyContext context = context_of(key_);
  std::array<std::uint8_t, kDerBytesMax> der{};
  std::size_t size = der.size();
  require_success(EVP_PKEY_sign_init(context.get()) == 1 &&
                  EVP_PKEY_sign(context.get(), der.data(), &size, e.data(), e.size()) == 1);
  const auto signature =
      with_prefix(point_.back() % 2 == 0 ? kEvenPrefix : kOddPrefix, from_der({der.data(), size}));
  if (!signature) throw LibraryFailure();
  return *signature;
}

std::optional<Digest> sm2_digest(const PublicKey& x, bool has_odd_y, ByteView message) {
  ERR_clear_error();
  const auto point = decompress(has_odd_y ? kOddPrefix : kEvenPrefix, x);
  return point ? std::optional(signed_digest(*point, message)) : std::nullopt;
}

bool verify_sm2(const PublicKey& key, ByteView message, const Sm2Signature& signature) {
  ERR_clear_error();
  const auto point = decompress(signature.front(), key);
  if (!point) return false;
  const Digest e = signed_digest(*point, message);
  Number r = to_number(signature.view().subspan(1, kNumberBytes));
  Number s = to_number(signature.view().last(kNumberBytes));
  if (!are_admissible(r.get(), s.get(), e)) return false;
  const Bytes der = to_der(std::move(r), std::move(s));
  const KeyContext context = context_of(import_key(*point));
  require_success(EVP_PKEY_verify_init(context.get()) == 1);
  return is_accepted(EVP_PKEY_verify(context.get(), der.data(), der.size(), e.data(), e.size()));
}

std::optional<Sm2Signature> import_sm2_signature(const PublicKey& key, ByteView message, ByteView encoded) {
  const Bytes decoded = from_der(encoded);
  for (const std::uint8_t prefix : {kEvenPrefix, kOddPrefix}) {
    const auto signature = with_prefix(prefix, decoded.empty() ? encoded : ByteView(decoded));
    if (signature && verify_sm2(key, message, *signature)) return signature;
  }
  return std::nullopt;
}

std::optional<PublicKey> sm2_public_key(const EVP_PKEY& key) {
  const auto point = public_point(key);
  return point ? std::optional(x_coordinate(*point)) : std::nullopt;
}

// Covers each way in which OpenSSL rejects input, so that a release that reports one as a failure stops the node at
// startup, and not when a member sends it.
Result<void> test_sm2() {
  // From tests/vectors/sm2.json.
  constexpr std::string_view kKey = "f1cbc7a3e917eddb9368cf79e5f69e131f3cecb3e8ded5757305d2424efaa3b6";
  constexpr std::string_view kValid =
      "03c71e09215b7d262f29961611d4f82af2ffce77b6b01875d4e63ce35dff7a47f0"
      "595a0e699dbd8c568d26e5ca0fa99564099e9ceb0e97313a998a9e4794ac9365";
  constexpr std::string_view kAtInfinity =
      "03c71e09215b7d262f29961611d4f82af2ffce77b6b01875d4e63ce35dff7a47f0"
      "b6ddd5c967664d9ca4ff789defe46da3dae874e6bc3ec3ffcfa64d8c87e1cbb2";
  const auto accepts = [](std::string_view key, std::string_view signature,
                          std::string_view message = "circula") {
    return verify_sm2(fixed_from_hex<PublicKey>(key).value(), as_bytes(message),
                      fixed_from_hex<Sm2Signature>(signature).value());
  };
  const std::string too_large(64, 'f'), not_on_curve = fmt::format("{:064x}", 2);
  try {
    if (accepts(kKey, kValid) && !accepts(kKey, kValid, "") && !accepts(kKey, kAtInfinity) &&
        !accepts(too_large, kValid) && !accepts(not_on_curve, kValid))
      return {};
    throw LibraryFailure();
  } catch (const LibraryFailure& failure) {
    return Error{Fault::kEnvironment,
                 UserMessage("the SM2 self-test failed ({}); install an OpenSSL that supports SM2 and SM3",
                             failure.what())};
  }
}

}  // namespace circula::crypto
