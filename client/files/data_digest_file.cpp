#include "client/files/data_digest_file.h"

#include <fmt/core.h>
#include <filesystem>
#include <fstream>
#include <functional>

#include "client/files/local_file.h"
#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "crypto/hmac.h"
#include "crypto/private_file.h"
#include "crypto/try.h"
#include "ledger/storage/durable_file.h"
#include "node/imports/api_address.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;

constexpr std::size_t kSaltFileBytesMax = 128;   // 64 hex characters and a line end
constexpr std::size_t kPartBytes = 1024 * 1024;  // data may be larger than memory

ledger::Result<void> read_parts(const std::string& path, const std::function<void(crypto::ByteView)>& take) {
  if (std::filesystem::is_directory(path)) return error(Code::E_FILE, UserMessage("{} is a directory", path));
  std::ifstream file(path, std::ios::binary);
  if (!file) return error(Code::E_FILE, ledger::disk_error("cannot open {}", path).detail);
  std::string part(kPartBytes, '\0');
  while (file.read(part.data(), static_cast<std::streamsize>(part.size())) || file.gcount() > 0) {
    take(crypto::as_bytes(std::string_view(part).substr(0, static_cast<std::size_t>(file.gcount()))));
  }
  if (file.bad()) return error(Code::E_FILE, UserMessage("I/O error while reading {}", path));
  return {};
}

ledger::Result<crypto::Digest> read_salt_file(const std::string& path) {
  auto text = crypto::read_private_file(path, kSaltFileBytesMax);
  if (!text) return error(Code::E_FILE, text.error().detail);
  while (!text->empty() && text->back() == '\n') text->pop_back();
  auto salt = crypto::fixed_from_hex<crypto::Digest>(*text, "salt");
  if (!salt) return error(Code::E_FORMAT, UserMessage("{}: {}", path, salt.error().detail));
  return *salt;
}

ledger::Result<void> write_salt_file(const std::string& path) {
  const auto salt = crypto::random_fixed<crypto::Digest>();
  const auto written = crypto::write_private_file(path, crypto::to_hex(salt.view()) + "\n");
  if (!written) return error(Code::E_FILE, written.error().detail);
  return {};
}

}  // namespace

ledger::Result<crypto::Digest> plain_digest(const std::string& path) {
  crypto::Sha256 digest;
  auto read = read_parts(path, [&digest](crypto::ByteView part) { digest.update(part); });
  if (!read) return read.error();
  return digest.finish();
}

ledger::Result<crypto::Digest> salted_digest(const std::string& path, const std::string& salt_path) {
  CIRCULA_TRY(const auto salt, read_salt_file(salt_path));
  return salted_digest(path, salt);
}

ledger::Result<crypto::Digest> kept_salt(const std::string& salt_path) {
  if (!exists(salt_path)) {
    CIRCULA_TRY(write_salt_file(salt_path));
  }
  return read_salt_file(salt_path);
}

ledger::Result<crypto::Digest> salted_digest(const std::string& path, const crypto::Digest& salt) {
  crypto::HmacSha256 digest(salt.view());
  auto read = read_parts(path, [&digest](crypto::ByteView part) { digest.update(part); });
  if (!read) return read.error();
  return digest.finish();
}

ledger::Result<crypto::Digest> make_salted_digest(const std::string& path, const std::string& salt_path) {
  CIRCULA_TRY(write_salt_file(salt_path));
  auto digest = salted_digest(path, salt_path);
  std::error_code kept;  // a salt of nothing harms nobody
  if (!digest) std::filesystem::remove(salt_path, kept);
  return digest;
}

ledger::Result<ApiDigest> api_digest(const std::string& address, bool is_salted) {
  constexpr std::size_t kNameBytes = 6;
  const auto normal = node::imports::normal_api_address(address);
  // The address is not repeated, because it may contain a password.
  if (!normal)
    return error(Code::E_USAGE,
                 "an API's address needs a scheme and a host, and must not contain a user name or password; "
                 "write it as https://api.example.com/v1");
  const crypto::Digest plain = crypto::sha256(*normal);
  if (!is_salted) return ApiDigest{plain, ""};
  const std::string path = fmt::format("api-{}.salt", crypto::to_hex(plain.view().first(kNameBytes)));
  CIRCULA_TRY(const auto salt, kept_salt(path));
  return ApiDigest{crypto::HmacSha256(salt.view()).update(crypto::as_bytes(*normal)).finish(), path};
}

}  // namespace circula::cli
