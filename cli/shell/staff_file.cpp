#include "cli/shell/staff_file.h"

#include <boost/json.hpp>
#include <map>

#include "client/files/local_file.h"
#include "crypto/ed25519.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/format/genesis.h"
#include "ledger/format/signing.h"

namespace circula::cli {
namespace {

constexpr std::string_view kStaffFormat = "circula-staff-1";
constexpr std::size_t kStaffFileBytesMax = 4096;

}  // namespace

std::string StaffFile::possession_on(const crypto::Digest& chain_id) const {
  const crypto::Bytes statement = ledger::possession_statement(chain_id, oid);
  for (const std::string& proof : proofs) {
    const auto signature = ledger::parse_member_signature(ledger::kProductionRules, proof);
    if (!signature) continue;
    const crypto::VerifyJob job{key, statement, *signature};
    if (crypto::verify_batch({&job, 1})[0]) return proof;
  }
  return {};
}

Result<boost::json::object> make_staff_file(const ledger::KeyHandle& key, const std::string& oid,
                                            const std::string& chain_id) {
  std::map<std::string, crypto::Digest> chains{{"founding_possession", {}}};
  if (const auto own = crypto::fixed_from_hex<crypto::Digest>(chain_id, "chain id"))
    chains["possession"] = *own;
  boost::json::object file{
      {"format", kStaffFormat}, {"oid", oid}, {"public_key", crypto::to_hex(key.public_key().view())}};
  for (const auto& [name, chain] : chains) {
    CIRCULA_TRY(const auto proof, key.sign(ledger::possession_statement(chain, oid)));
    file[name] = crypto::to_hex(proof.view());
  }
  return file;
}

Result<StaffFile> read_staff_file(const std::string& path) {
  CIRCULA_TRY(const auto text, read_text(path, kStaffFileBytesMax));
  if (text.contains("PRIVATE KEY"))
    return error(Code::E_FORMAT, UserMessage("{} is a private key, which only its owner may have; ask for a "
                                             "new key and only its staff file",
                                             path));
  boost::system::error_code failed;
  using Fields = std::map<std::string, std::string>;
  const auto parsed = boost::json::try_value_to<Fields>(boost::json::parse(text, failed));
  Fields fields = parsed ? *parsed : Fields();
  const auto key = crypto::fixed_from_hex<crypto::PublicKey>(fields["public_key"], "key");
  if (fields["format"] != kStaffFormat || !key)
    return error(Code::E_FORMAT,
                 UserMessage("{} is not a staff file; its owner creates one in the signing app", path));
  StaffFile file{fields["oid"], *key, {}};
  for (const char* name : {"founding_possession", "possession"}) {
    if (const auto proof = crypto::from_hex(fields[name])) file.proofs.emplace_back(crypto::as_text(*proof));
  }
  return file;
}

}  // namespace circula::cli
