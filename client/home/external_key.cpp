#include "client/home/external_key.h"

#include <openssl/core_names.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/x509.h>

#include <re2/re2.h>
#include <boost/algorithm/hex.hpp>
#include <boost/json.hpp>
#include <map>
#include <mutex>

#include "client/files/local_file.h"
#include "client/home/subprocess.h"
#include "client/result.h"
#include "client/text/language.h"
#include "client/text/quoted_text.h"
#include "crypto/encoding.h"
#include "crypto/key_decoder.h"
#include "crypto/openssl.h"
#include "crypto/sm2_digest.h"
#include "crypto/try.h"
#include "ledger/format/json_text.h"

namespace circula::cli {
namespace {

constexpr const char* kExternalKeyFormat = "circula-external-key-1";
constexpr const char* kExternalSm2KeyFormat = "circula-external-key-2";
constexpr std::size_t kExternalKeyBytesMax = 4096;
constexpr std::uint64_t kSignerTimeoutSecondsMax = 3600;
// No statement of the ledger starts like this, so the signature authorises nothing.
constexpr std::string_view kProbeMessage = "circula/signer-test\n";

std::string signer_program(const ExternalKey& key) { return "circula-signer-" + key.signer; }

Error signer_error(UserMessage detail) {
  return error(Code::E_KEY_FILE, std::move(detail), std::string(kExternalSignerField));
}

Result<void> check_external_key(const ExternalKey& key) {
  if (!RE2::FullMatch(key.signer, "[A-Za-z0-9_-]{1,64}")) {
    return error(Code::E_USAGE, UserMessage("invalid signer name {}; give the NAME of a program "
                                            "circula-signer-NAME, in 1 to 64 letters, digits, '-' and '_'",
                                            quoted_text(key.signer)));
  }
  // An id is never an option, an absolute path or a path with "..".
  if (!RE2::FullMatch(key.id, "[A-Za-z0-9][A-Za-z0-9_.:/-]{0,127}") || RE2::PartialMatch(key.id, "/[./]")) {
    return error(Code::E_USAGE,
                 UserMessage("invalid key id {}; use 1 to 128 letters, digits, '-', '_', '.', ':' "
                             "and '/', starting with a letter or digit, and without \"/.\" or \"//\"",
                             quoted_text(key.id)));
  }
  if (key.timeout_s == 0 || key.timeout_s > kSignerTimeoutSecondsMax) {
    return error(Code::E_USAGE, UserMessage("the signer's timeout must be 1 to {} seconds, not {}",
                                            kSignerTimeoutSecondsMax, key.timeout_s));
  }
  return {};
}

// One quoted line each, so that the signer's text cannot control the terminal or pass for ours.
std::string quoted_diagnostics(std::string_view text) {
  std::string lines;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    if (!line.empty()) lines += "\n" + quoted_text(line);
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return lines;
}

Result<std::string> run_signer(const ExternalKey& key, const std::string& operation, crypto::ByteView input,
                               const std::string& sm2_digest = {}) {
  const auto path = find_executable(signer_program(key));
  if (!path) {
    return signer_error(UserMessage(
        "{} was not found; install it as an executable file in a directory whose absolute path is in PATH",
        signer_program(key)));
  }
  auto run = run_subprocess({*path, operation, key.id}, {"CIRCULA_SM2_DIGEST", sm2_digest}, input,
                            std::chrono::seconds(key.timeout_s));
  if (!run) return signer_error(run.error().detail);
  if (run->exit_status == 0) return std::move(run->output);
  const std::string command = *path + " " + operation + " " + key.id;
  const UserMessage failure =
      run->exit_status
          ? UserMessage("`{}` failed with exit status {}", command, *run->exit_status)
          : UserMessage("`{}` did not finish within {} s and was stopped", command, key.timeout_s);
  return signer_error(UserMessage("{}{}", failure, quoted_diagnostics(run->diagnostics)));
}

// The output itself, unless it is Base64, on any number of lines.
std::string without_base64(const std::string& output) {
  std::string joined = output;
  std::erase_if(joined, [](char c) { return c == '\r' || c == '\n'; });
  const auto decoded = crypto::from_base64(joined);
  return decoded ? std::string(crypto::as_text(*decoded)) : output;
}

// The blobs of GM/T 0016 (SKF) pad each of their two numbers with 32 zeros. Returns any other input as it is.
std::string without_skf_padding(const std::string& pair) {
  const std::string zeros(32, '\0');
  const bool is_padded = pair.size() == 128 && pair.starts_with(zeros) && pair.substr(64, 32) == zeros;
  return is_padded ? pair.substr(32, 32) + pair.substr(96) : pair;
}

Result<crypto::MemberSignature> request_signature(const ExternalKey& key, crypto::ByteView message) {
  const auto digest =
      key.has_odd_y.has_value() ? crypto::sm2_digest(key.public_key, *key.has_odd_y, message) : std::nullopt;
  CIRCULA_TRY(const auto output,
              run_signer(key, "sign", message, digest ? crypto::to_hex(digest->view()) : ""));
  const std::string decoded = without_base64(output);
  if (key.scheme == crypto::Scheme::kSm2) {
    if (const auto signature = crypto::import_sm2_signature(key.public_key, message,
                                                            crypto::as_bytes(without_skf_padding(decoded))))
      return crypto::MemberSignature(*signature);
    return signer_error(UserMessage(
        "{} did not return a valid SM2 signature for the id {}; it must sign with SM3 and the "
        "identifier {}, and write only DER or the 64 bytes of r and s to stdout, raw or in Base64",
        signer_program(key), key.id, crypto::kSm2Identifier));
  }
  if (decoded.size() != crypto::Signature::kSize) {
    const std::string size =
        std::to_string(output.size()) + (output.size() == kSubprocessOutputBytesMax ? "+" : "");
    return signer_error(UserMessage(
        "{} returned {} bytes; it must write only the 64-byte signature to stdout, raw or in Base64",
        signer_program(key), size));
  }
  const crypto::VerifyJob job{key.public_key, message, crypto::Signature::from(crypto::as_bytes(decoded))};
  if (crypto::verify_batch({&job, 1}).front()) return job.signature;
  return signer_error(
      UserMessage("the signature from {} does not match the public key {}; check that the id {} selects this "
                  "key on the connected device",
                  signer_program(key), crypto::to_hex(key.public_key.view()), key.id));
}

struct SignerPublicKey {
  crypto::MemberPublicKey member;
  bool has_odd_y = false;  // for SM2
};

// Reads a SubjectPublicKeyInfo or a certificate, in DER.
std::optional<SignerPublicKey> decode_public_key(std::string_view der) {
  const std::uint8_t* at = crypto::as_bytes(der).data();
  const crypto::Owned<X509, X509_free> certificate(d2i_X509(nullptr, &at, std::ssize(der)));
  at = crypto::as_bytes(der).data();
  EVP_PKEY* decoded =
      certificate ? X509_get_pubkey(certificate.get()) : d2i_PUBKEY(nullptr, &at, std::ssize(der));
  const auto key = crypto::member_public_key(decoded);
  BIGNUM* y = nullptr;
  const bool has_odd_y =
      key && EVP_PKEY_get_bn_param(decoded, OSSL_PKEY_PARAM_EC_PUB_Y, &y) == 1 && BN_is_odd(y) == 1;
  BN_free(y);
  EVP_PKEY_free(decoded);
  ERR_clear_error();
  return key ? std::optional(SignerPublicKey{*key, has_odd_y}) : std::nullopt;
}

// Reads PKCS#11's CKA_EC_POINT, as bytes or in hexadecimal. Since version 3.1 it is the raw key; earlier tokens wrap
// it in a DER OCTET STRING. Only the length distinguishes them, because a raw key can start like the wrapper.
// An SM2 key can also be a bare x || y, or an SKF blob, which starts with its length in bits.
std::optional<SignerPublicKey> decode_ec_point(std::string point) {
  constexpr std::size_t kKeyBytes = crypto::PublicKey::kSize;
  constexpr std::size_t kSm2PointBytes = 1 + 2 * kKeyBytes;  // 0x04 || x || y
  std::string digits;
  if (RE2::FullMatch(point, R"(\s*((?:0420)?[[:xdigit:]]{64}|(?:044104|04)?[[:xdigit:]]{128})\s*)", &digits))
    point = boost::algorithm::unhex(digits);
  if (point.size() == kKeyBytes + 2 && point.starts_with("\x04\x20")) point.erase(0, 2);
  if (point.size() == kSm2PointBytes + 2 && point.starts_with("\x04\x41")) point.erase(0, 2);
  if (point.size() == kSm2PointBytes && point.front() == 4) point.erase(0, 1);
  if (point.size() == 4 + 4 * kKeyBytes) point = without_skf_padding(point.substr(4));
  const crypto::ByteView bytes = crypto::as_bytes(point);
  if (bytes.size() == kKeyBytes) return SignerPublicKey{{crypto::PublicKey::from(bytes)}};
  if (bytes.size() != 2 * kKeyBytes) return std::nullopt;
  return SignerPublicKey{{crypto::PublicKey::from(bytes.first(kKeyBytes)), crypto::Scheme::kSm2},
                         bytes.back() % 2 == 1};
}

std::optional<SignerPublicKey> signer_public_key(const std::string& output) {
  std::string_view text = output;
  while (const auto block = crypto::take_pem_block(text)) {
    if (const auto key = decode_public_key(crypto::as_text(block->der))) return key;
  }
  for (const std::string& bytes : {output, without_base64(output)}) {
    if (const auto key = decode_public_key(bytes)) return key;
    if (const auto key = decode_ec_point(bytes)) return key;
  }
  return std::nullopt;
}

Result<ExternalKey> parse_external_key(std::string_view text) {
  CIRCULA_TRY(auto value, ledger::parse_json(text));
  boost::json::object* object = value.if_object();
  const bool is_sm2 = object != nullptr && (*object)["format"] == kExternalSm2KeyFormat;
  if (object == nullptr || (!is_sm2 && (*object)["format"] != kExternalKeyFormat))
    return error(Code::E_FORMAT,
                 UserMessage("expected the format {}; link the key again", kExternalKeyFormat));
  const auto string_field = [&](std::string_view name) {
    const boost::json::string* field = (*object)[name].if_string();
    return field == nullptr ? std::string() : std::string(*field);
  };
  const auto public_key = crypto::fixed_from_hex<crypto::PublicKey>(string_field("key"), "public key");
  if (!public_key) return error(Code::E_FORMAT, public_key.error().detail, "key");
  const auto timeout_s = crypto::u64_from_decimal(boost::json::serialize((*object)["timeout_s"]));
  if (!timeout_s) return error(Code::E_FORMAT, timeout_s.error().detail, "timeout_s");
  ExternalKey key{string_field("signer"), string_field("id"), *timeout_s, *public_key,
                  is_sm2 ? crypto::Scheme::kSm2 : crypto::Scheme::kEd25519};
  if (const bool* odd_y = (*object)["odd_y"].if_bool(); is_sm2 && odd_y != nullptr) key.has_odd_y = *odd_y;
  CIRCULA_TRY(check_external_key(key));
  return key;
}

}  // namespace

Result<ExternalKey> probe_external_key(ExternalKey key) {
  CIRCULA_TRY(check_external_key(key));
  CIRCULA_TRY(const auto output, run_signer(key, "public-key", {}));
  const auto public_key = signer_public_key(output);
  if (!public_key) {
    return signer_error(UserMessage(
        "{} did not return an Ed25519 or SM2 public key for the id {}; check the id and the key's type. "
        "The key must be in PEM or DER, or be a raw point or its hexadecimal",
        signer_program(key), key.id));
  }
  key.public_key = public_key->member.key;
  key.scheme = public_key->member.scheme;
  if (key.scheme == crypto::Scheme::kSm2) key.has_odd_y = public_key->has_odd_y;
  CIRCULA_TRY(request_signature(key, crypto::as_bytes(kProbeMessage)));
  return key;
}

std::string external_key_text(const ExternalKey& key) {
  const char* format = key.scheme == crypto::Scheme::kSm2 ? kExternalSm2KeyFormat : kExternalKeyFormat;
  boost::json::object link{{"format", format},
                           {"signer", key.signer},
                           {"id", key.id},
                           {"timeout_s", key.timeout_s},
                           {"key", crypto::to_hex(key.public_key.view())}};
  if (key.has_odd_y.has_value()) link["odd_y"] = *key.has_odd_y;
  return pretty(link);
}

Result<ExternalKey> read_external_key(const std::string& path) {
  const auto text = read_text(path, kExternalKeyBytesMax);
  if (!text) return error(Code::E_KEY_FILE, text.error().detail);
  auto key = parse_external_key(*text);
  if (!key)
    return error(Code::E_KEY_FILE, UserMessage("{}: {}", path, key.error().detail), key.error().field);
  return key;
}

ledger::KeyHandle external_signer(ClientContext& context, const ExternalKey& key) {
  const auto sign_unless_failed = [&context,
                                   key](crypto::ByteView message) -> Result<crypto::MemberSignature> {
    static std::mutex mutex;
    static std::map<std::string, Error> failures;  // by signer; see invariant 3
    const std::lock_guard lock(mutex);
    if (const auto failure = failures.find(key.signer); failure != failures.end()) return failure->second;
    context.note(tr("Signing with {}, key id {}", signer_program(key), key.id));
    auto signature = request_signature(key, message);
    if (!signature) failures.emplace(key.signer, signature.error());
    return signature;
  };
  return {key.public_key, sign_unless_failed, key.scheme};
}

}  // namespace circula::cli
