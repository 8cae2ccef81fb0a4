#include "cli/consortium/upgrade_draft.h"

#include <algorithm>
#include <boost/json.hpp>

#include "cli/consortium/rules_readiness.h"
#include "cli/submit/quiet_submission.h"
#include "cli/submit/submission.h"
#include "client/files/local_file.h"
#include "crypto/encoding.h"
#include "crypto/try.h"
#include "ledger/decisions/resolution.pb.h"
#include "ledger/format/canonical.h"
#include "ledger/values/feature.h"

namespace circula::cli {
namespace {

constexpr std::uint32_t kUpgradeRecordType = 37, kUpgradeRecordVersion = 2;

}  // namespace

bool UpgradeVersions::is_resolution() const {
  return has_feature(from, ledger::Feature::kUpgradeByResolution);
}

UpgradeDraft::UpgradeDraft(const Digest& chain_id, UpgradeVersions versions, std::uint64_t from_ms,
                           const Officers& signers, std::uint64_t created_at_ms, std::uint64_t expires_at_ms)
    : plan_{chain_id, {}, {}}, expires_at_ms_(expires_at_ms) {
  plan_.rules.set_number(versions.to);
  plan_.rules.set_program(first_release_of_rules(versions.to));
  plan_.rules.set_from_ms(from_ms);
  if (!versions.is_resolution()) return;
  ledger::proto::Resolution body;
  *body.mutable_propose()->mutable_rules() = plan_.rules;
  ledger::proto::Record record;
  for (const auto& [key, oid] : signers)
    *(record.author().empty() ? record.mutable_author() : record.add_signers()) = key.text();
  record.set_created_at_ms(created_at_ms);
  record.set_expires_at_ms(expires_at_ms);
  record.set_nonce(std::string(crypto::random_fixed<ledger::ShortId>().text()));
  record.set_type(kUpgradeRecordType);
  record.set_version(kUpgradeRecordVersion);
  record.set_body(ledger::canonical_text(body));
  resolution_ = DraftFile{chain_id, {ledger::serialise_canonical(record)}, {}, signers};
}

Result<void> UpgradeDraft::parse(std::string_view text) {
  if (looks_like_rules_plan(text)) {
    CIRCULA_TRY(auto plan, read_rules_plan(text));
    plan_ = std::move(plan);
    return {};
  }
  CIRCULA_TRY(const auto draft, read_draft(text));
  CIRCULA_TRY(const auto records, draft.decode());
  if (records.size() != 1 || records[0].type() != kUpgradeRecordType ||
      records[0].version() != kUpgradeRecordVersion)
    return error(Code::E_DRAFT, "");
  CIRCULA_TRY(const auto body,
              ledger::parse_canonical<ledger::proto::Resolution>(crypto::as_bytes(records[0].body())));
  plan_ = {draft.chain_id, body.propose().rules(), {}};
  resolution_ = draft;
  expires_at_ms_ = records[0].expires_at_ms();
  return {};
}

Result<UpgradeDraft> UpgradeDraft::read(const std::string& path, const Digest& chain_id,
                                        UpgradeVersions versions) {
  CIRCULA_TRY(const auto text, read_text(path));
  UpgradeDraft draft;
  if (draft.parse(text) && draft.plan_.chain_id == chain_id && draft.rules().number() == versions.to &&
      draft.rules().program() == first_release_of_rules(versions.to) &&
      draft.resolution_.has_value() == versions.is_resolution())
    return draft;
  return error(Code::E_DRAFT, UserMessage("{} is not a valid upgrade of this chain to rules {}; move it, or "
                                          "choose another directory with --drafts",
                                          path, versions.to));
}

std::string UpgradeDraft::text() const {
  return resolution_ ? write_draft(*resolution_) : write_rules_plan(plan_);
}

std::uint64_t UpgradeDraft::deadline_ms(std::uint64_t lead_ms, std::uint64_t lifetime_ms) const {
  const std::uint64_t from_ms = rules().from_ms();
  if (!resolution_) return from_ms + lifetime_ms - 1;
  return std::min(from_ms - std::min(from_ms, lead_ms), expires_at_ms_ - 1);
}

Result<void> UpgradeDraft::sign(const ledger::KeyHandle& key) {
  return resolution_ ? resolution_->sign(key) : plan_.sign(key);
}

Result<void> UpgradeDraft::submit(Shell& shell, NodeClient& client, const Home& home) const {
  if (resolution_) {
    CIRCULA_TRY(check_before_sending(client, *resolution_, {}));
    return submit_quietly(shell, client, home, *resolution_);
  }
  CIRCULA_TRY(client.post_bytes("/v1/rules?chain=" + crypto::to_hex(plan_.chain_id.view()),
                                ledger::serialise_canonical(plan_.agreed())));
  return {};
}

}  // namespace circula::cli
