#include "services/connector/evidence.h"

#include "client/proofs/proven_fields.h"
#include "client/text/language.h"
#include "ledger/members/identity.h"
#include "services/connector/subscription.h"

namespace circula::cli::connector {
namespace {

namespace proto = ledger::proto;

Result<proto::KeyState> sellers_key(const Prover& prove, const std::string& seller,
                                    const folders::Statement& statement) {
  CIRCULA_TRY(const auto answer, prove(ledger::key_key(statement.key), ledger::AskState{}));
  CIRCULA_TRY(const auto key, fields_in<proto::KeyState>(answer));
  if (key && key->oid() == seller && key->usage() != proto::KEY_USAGE_AUDIT &&
      key->usage() != proto::KEY_USAGE_FINANCE)
    return *key;
  return ledger::proof_error(UserMessage("revision {} is not signed by a key of the seller", statement.n));
}

Result<void> check_key_in_force(const Prover& prove, const std::string& seller,
                                const folders::Statement& statement) {
  CIRCULA_TRY(const auto key, sellers_key(prove, seller, statement));
  for (const ledger::Seconds end_s : {key.not_after_s(), key.revoked_at_s(), key.compromised_since_s()}) {
    if (end_s != 0 && statement.time_s > end_s)
      return ledger::proof_error(
          UserMessage("revision {} is signed by a key that had expired or was revoked; the seller must "
                      "publish a new revision",
                      statement.n));
  }
  return {};
}

}  // namespace

Result<void> check_signer(const Prover& prove, const std::string& seller,
                          const folders::Statement& statement) {
  CIRCULA_TRY(sellers_key(prove, seller, statement));
  return {};
}

Result<std::uint32_t> check_chain(const Prover& prove, const Deal& deal, const folders::Chain& chain) {
  const folders::Statement* newest = chain.at(chain.newest());
  const auto name = ledger::parse_object_name(newest == nullptr ? "" : newest->folder.id);
  const bool is_contract = deal.milestone(1) != nullptr;
  if (!name || (newest->folder.id != deal.id &&
                (name->id != deal.title || (is_contract && newest->folder.version != deal.title_version))))
    return ledger::proof_error(UserMessage("the statements are not those of a folder for {}", deal.id));

  std::uint32_t recorded = 0;
  for (const auto& [n, delivery] : deal.deliveries)
    recorded = std::max(recorded, delivered_revision(deal, chain, n));
  if (!check_recorded_revisions(deal, chain) || (is_contract && recorded == 0))
    return ledger::proof_error(
        UserMessage("the statements omit a revision that the ledger records for {}; contact the seller, or "
                    "reject the delivery",
                    deal.id));
  std::set<crypto::PublicKey> checked;
  for (const folders::Statement& statement : chain.all()) {
    if (!checked.insert(statement.key).second) continue;
    CIRCULA_TRY(check_signer(prove, deal.provider, statement));
  }
  // The newest statement vouches for all earlier ones.
  if (newest->n > recorded) {
    CIRCULA_TRY(check_key_in_force(prove, deal.provider, *newest));
  }
  return recorded;
}

std::string revision_status(bool is_recorded) {
  return is_recorded ? tr("The revision is recorded on the ledger.")
                     : tr("The revision is signed by the seller, not yet recorded on the ledger.");
}

}  // namespace circula::cli::connector
