#include "services/portal/uploads.h"

#include "crypto/encoding.h"
#include "crypto/hash.h"
#include "ledger/values/organisation_code.h"

namespace circula::cli::portal {
namespace {

constexpr std::size_t kChargedBytesMin = 65'536;

bool is_erased(Sql& sql, const std::string& digest) {
  return sql.number("SELECT 1 FROM erased WHERE digest = ?", digest) != 0;
}

}  // namespace

Error disk_almost_full() { return error(Code::E_DISK_FULL, "the portal's disk is almost full"); }

Result<void> check_space(const Site& site, std::uint64_t bytes) {
  if (site.store.free_bytes() >= site.config.reserve_bytes + bytes) return {};
  return disk_almost_full();
}

Result<Upload> describe_upload(Upload upload, crypto::ByteView content) {
  CIRCULA_TRY(service::check_file_name(upload.name));
  if (content.empty()) return error(Code::E_REQUEST, "the file is empty");
  upload.file = {crypto::sha256(content), content.size()};
  upload.digest = crypto::to_hex(upload.file.sha256.view());
  if (const auto salt = crypto::fixed_from_hex<crypto::Digest>(upload.salt))
    upload.digest = crypto::to_hex(crypto::hmac_sha256(salt->view(), content).view());
  return upload;
}

// The file is written inside the transaction. That limits its size, but lets erasure work without another
// lock.
Result<Upload> add_upload(Site& site, Sql& sql, const Upload& upload, crypto::ByteView content) {
  const std::string sha256 = crypto::to_hex(upload.file.sha256.view());
  if (is_erased(sql, sha256) || is_erased(sql, upload.digest))
    return error(Code::E_STATE, "the portal's operator has erased this file, and does not accept it again");
  const auto used = static_cast<std::uint64_t>(
      sql.number("SELECT sum(max(size_bytes, ?)) FROM uploads WHERE owner = ? AND digest != ?",
                 kChargedBytesMin, upload.owner, upload.digest));
  if (used + std::max(content.size(), kChargedBytesMin) > site.config.organisation_bytes)
    return error(Code::E_LIMIT,
                 UserMessage("an organisation can store at most {} MiB; ask the portal's operator for more",
                             site.config.organisation_bytes >> 20));
  // Skipping the write for another owner's copy would reveal that copy by the response time.
  if (!find_upload(sql, upload.digest, upload.owner) || !site.store.files().open(upload.file)) {
    CIRCULA_TRY(check_space(site, content.size()));
    CIRCULA_TRY(site.store.files().add(content));
  }
  sql.run(
      "INSERT INTO uploads VALUES (?, ?, ?, ?, ?, ?, ?) ON CONFLICT DO UPDATE SET restricted = "
      "max(restricted, excluded.restricted)",
      upload.digest, upload.owner, sha256, content.size(), upload.name, upload.salt,
      upload.is_restricted || !upload.salt.empty());
  return *find_upload(sql, upload.digest, upload.owner);
}

std::optional<Upload> find_upload(Sql& sql, const std::string& digest, const std::string& owner) {
  auto row = sql.query("SELECT * FROM uploads WHERE digest = ? AND owner = ?", digest, owner);
  if (!row.executeStep()) return std::nullopt;
  const auto sha256 = crypto::fixed_from_hex<crypto::Digest>(text_in(row, "sha256"));
  return Upload{
      owner,
      text_in(row, "name"),
      text_in(row, "salt"),
      number_in(row, "restricted") != 0,
      digest,
      {sha256 ? *sha256 : crypto::Digest(), static_cast<std::uint64_t>(number_in(row, "size_bytes"))}};
}

boost::json::object document_view(const Upload& upload) {
  boost::json::object view{{"digest", upload.digest},
                           {"status", "stored"},
                           {"name", upload.name},
                           {"size_bytes", std::to_string(upload.file.size_bytes)},
                           {"uploaded_by", ledger::check_oid(upload.owner) ? upload.owner : ""}};
  if (!upload.salt.empty()) view["salt"] = upload.salt;
  return view;
}

boost::json::object document_view(Sql& sql, const std::string& digest, const std::optional<Upload>& upload) {
  if (upload) return document_view(*upload);
  return {{"digest", digest}, {"status", is_erased(sql, digest) ? "erased" : "missing"}};
}

}  // namespace circula::cli::portal
