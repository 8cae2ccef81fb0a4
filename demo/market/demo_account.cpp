#include "demo/market/demo_account.h"

#include <openssl/evp.h>
#include <openssl/kdf.h>

#include <boost/json.hpp>
#include <filesystem>
#include <thread>

#include "cli/shell/program.h"
#include "client/files/local_file.h"
#include "client/home/key_store.h"
#include "client/text/json_fields.h"
#include "crypto/encoding.h"
#include "crypto/openssl.h"
#include "crypto/try.h"
#include "demo/market/demo_portal_samples.h"
#include "ledger/format/json_text.h"

namespace circula::cli {
namespace {

using SiteSecret = crypto::FixedBytes<32, struct SiteSecretTag>;
using DerivedSecrets = crypto::FixedBytes<64, struct DerivedSecretsTag>;

struct SiteCredential {
  SiteSecret sealing_key;
  std::string token;  // for the portal, in hex
};

struct AccountKey {
  const char* usage;
  const crypto::SigningKey* key;
};

SiteCredential password_credential(const std::string& password, crypto::ByteView salt) {
  DerivedSecrets out{};
  crypto::require_success(
      EVP_PBE_scrypt(password.data(), password.size(), salt.data(), salt.size(), /*N=*/65536,
                     /*r=*/8, /*p=*/2, /*maxmem=*/128 << 20, out.data(), out.size()) == 1);
  return {SiteSecret::from(out.view().first(32)), crypto::to_hex(out.view().last(32))};
}

DerivedSecrets derived_secrets(crypto::ByteView secret, std::string_view purpose) {
  const crypto::ByteView info = crypto::as_bytes(purpose);
  const crypto::Owned<EVP_PKEY_CTX, EVP_PKEY_CTX_free> hkdf(
      crypto::created(EVP_PKEY_CTX_new_id(EVP_PKEY_HKDF, nullptr)));
  DerivedSecrets out{};
  std::size_t size = out.size();
  crypto::require_success(
      EVP_PKEY_derive_init(hkdf.get()) == 1 && EVP_PKEY_CTX_set_hkdf_md(hkdf.get(), EVP_sha256()) == 1 &&
      EVP_PKEY_CTX_set1_hkdf_key(hkdf.get(), secret.data(), static_cast<int>(secret.size())) == 1 &&
      EVP_PKEY_CTX_add1_hkdf_info(hkdf.get(), info.data(), static_cast<int>(info.size())) == 1 &&
      EVP_PKEY_derive(hkdf.get(), out.data(), &size) == 1);
  return out;
}

SiteCredential device_credential(const SiteSecret& secret) {
  const DerivedSecrets out = derived_secrets(secret.view(), "circula site device");
  return {SiteSecret::from(out.view().last(32)), crypto::to_hex(out.view().first(32))};
}

// Registers another officer key, which then exists only as the returned code (web/src/identity/site/recovery_code.ts).
Result<std::string> register_recovery_code(const std::string& home) {
  crypto::Bytes body(17);  // the last byte stays 0, for Ed25519
  crypto::random_bytes({body.data(), 16});
  const std::string file = home + "/recovery.hex";
  CIRCULA_TRY(
      write_text(file, crypto::to_hex(derived_secrets(body, "circula recovery code").view().first(32))));
  CIRCULA_TRY(run_command({"key", "import", "recovery", file, "--scheme", "ed25519", "--home", home}));
  CIRCULA_TRY(run_command({"submit", "key", "add", "recovery", "--key", "officer", "--yes", "--home", home}));
  std::error_code ignored;
  for (const std::string& path : {file, home + "/keys/recovery.pem", home + "/keys/recovery.pub"})
    std::filesystem::remove(path, ignored);

  const crypto::Digest checksum = crypto::sha256(body);
  body.append_range(checksum.view().first(3));
  std::string code;
  for (std::size_t bit = 0; bit < body.size() * 8; bit += 5) {
    const unsigned pair = body[bit / 8] * 256U + body[(bit + 4) / 8];
    if (bit != 0 && bit % 20 == 0) code += '-';
    code += "0123456789ABCDEFGHJKMNPQRSTVWXYZ"[pair >> (11 - bit % 8) & 31];
  }
  return code;
}

std::string sealed_keys(const SiteCredential& credential, const std::vector<AccountKey>& keys) {
  constexpr std::size_t kNonceBytes = 12, kTagBytes = 16;
  boost::json::array seeds;
  for (const auto& [usage, key] : keys)
    seeds.push_back(boost::json::object{{"usage", usage}, {"seed", crypto::to_hex(key->seed())}});
  const std::string plain = boost::json::serialize(seeds);
  crypto::Bytes out(kNonceBytes + plain.size() + kTagBytes);
  crypto::random_bytes({out.data(), kNonceBytes});
  std::uint8_t* tag = &out[kNonceBytes + plain.size()];
  const crypto::Owned<EVP_CIPHER_CTX, EVP_CIPHER_CTX_free> cipher(crypto::created(EVP_CIPHER_CTX_new()));
  int written = 0;
  crypto::require_success(
      EVP_EncryptInit(cipher.get(), EVP_aes_256_gcm(), credential.sealing_key.data(), out.data()) == 1 &&
      EVP_EncryptUpdate(cipher.get(), &out[kNonceBytes], &written, crypto::as_bytes(plain).data(),
                        static_cast<int>(plain.size())) == 1 &&
      EVP_EncryptFinal(cipher.get(), tag, &written) == 1 &&
      EVP_CIPHER_CTX_ctrl(cipher.get(), EVP_CTRL_AEAD_GET_TAG, kTagBytes, tag) == 1);
  return crypto::to_base64url(out);
}

Result<std::string> await_mailed_code(DemoMailbox& mailbox, const std::string& address) {
  const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(1);
  while (!interrupted() && std::chrono::steady_clock::now() < deadline) {
    if (const auto mailed = mailbox.take(); mailed && mailed->address == address) return mailed->code;
    std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return error(Code::E_UNAVAILABLE, UserMessage("the portal mailed no code to {}; see portal.log", address));
}

// Returns the address's salt.
Result<crypto::Bytes> confirm_address(DemoPortal& site, const std::string& address,
                                      const std::string& device) {
  CIRCULA_TRY(site.post("/v1/site/code", {{"mail", address}, {"language", "zh"}}));
  CIRCULA_TRY(const auto code, await_mailed_code(site.mailbox(), address));
  CIRCULA_TRY(const auto text,
              site.post("/v1/site/confirmation", {{"device", device}, {"mail", address}, {"code", code}}));
  CIRCULA_TRY(const auto confirmation, ledger::parse_json(text));
  const auto salt = crypto::from_hex(text_at(object_in(confirmation), "salt"));
  if (!salt) return malformed_field("salt");
  return *salt;
}

}  // namespace

Result<DemoAccount> create_demo_account(const DemoSubject& demo, DemoPortal& site, const std::string& alias) {
  const GeneratedOrganisation& member = *find_named(demo.world, alias);
  const std::string home = demo.cluster.home(alias);
  const auto secret = crypto::random_fixed<SiteSecret>();
  DemoAccount account{member.name + "@demo.example",
                      crypto::to_base32(crypto::random_fixed<crypto::ShortId>()).substr(0, 12),
                      crypto::to_hex(secret.view())};
  const std::string visitor = crypto::to_hex(crypto::random_fixed<SiteSecret>().view());
  CIRCULA_TRY(const auto salt, confirm_address(site, account.address, visitor));
  const SiteCredential password = password_credential(account.password, salt),
                       device = device_credential(secret);

  // The first key must be new, and a clerk gets no system key. The sample signature requests name the existing keys.
  const bool is_clerk = member.name == kDemoPortalOperator;
  const char* new_usage = is_clerk ? "finance" : "system";
  CIRCULA_TRY(run_command({"key", "new", "site", "--usage", new_usage, "--home", home}));
  CIRCULA_TRY(const auto new_key, open_key_file(demo.shell, home + "/keys/site.pem"));
  std::vector<AccountKey> keys{{new_usage, &new_key}, {"cdo", &member.cdo()}};
  if (!is_clerk) keys.push_back({"finance", &member.finance()});
  const auto chain_id = crypto::fixed_from_hex<crypto::Digest>(demo.cluster.chain_id).value();
  const std::string person = tr("Demo user");
  boost::json::array listed, tokens;
  for (const auto& [usage, key] : keys)
    listed.push_back(application_key(chain_id, member.oid, *key, usage, person));
  for (const AccountKey& further : std::span(keys).subspan(1)) {
    CIRCULA_TRY(const auto token, site.token_of(*further.key));
    tokens.emplace_back(token);
  }

  const boost::json::object sealed{{"device", visitor},
                                   {"proof", password.token},
                                   {"vault", sealed_keys(password, keys)},
                                   {"successor", device.token},
                                   {"device_keys", is_clerk ? "" : sealed_keys(device, {keys.front()})},
                                   {"name", tr("Demo link")}};
  CIRCULA_TRY(site.post(new_key, "/v1/applications",
                        {{"kind", "key"},
                         {"oid", member.oid},
                         {"keys", listed},
                         {"tokens", tokens},
                         {"contact", {{"name", person}, {"email", account.address}}},
                         {"language", "zh"},
                         {"account", sealed}}));
  CIRCULA_TRY(run_command({"submit", "key", "add", "site", "--yes", "--home", home}));
  if (!is_clerk) {
    CIRCULA_TRY(account.recovery_code, register_recovery_code(home));
  }
  return account;
}

}  // namespace circula::cli
