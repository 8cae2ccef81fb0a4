// Members are identified by their organisation codes.
#include "crypto/ed25519.h"
#include "node/imports/row.h"

namespace circula::node::imports {
namespace {

constexpr RecordVersion kOrgRecord{1};

void check_first_key(Row& row, const proto::OrgRegister& admission) {
  if (admission.oid().empty() || admission.first_key().empty() || admission.possession().empty()) return;
  const auto key = crypto::PublicKey::from(crypto::as_bytes(admission.first_key()));
  const auto proof = crypto::MemberSignature::parse(crypto::as_bytes(admission.possession())).value();
  const auto statement = ledger::possession_statement(row.request.chain_id, admission.oid());
  row.plan.keys.push_back({"first_key", ledger::key_key(key)});
  const crypto::VerifyJob job{key, statement, proof};
  if (!crypto::verify_batch({&job, 1}).front()) row.report("possession", "possession", "", admission.oid());
}

void plan_admission(Row& row, const std::string& exchange) {
  proto::Org body;
  proto::OrgRegister& admission = *body.mutable_register_();
  row.fill("admission", admission, true);
  row.fill("profile", *admission.mutable_profile(), true);
  check_first_key(row, admission);
  row.send("admit", exchange, kOrgRecord, body).usages = {"officer", "cdo"};
}

}  // namespace

void plan_member(Row& row) {
  const std::string oid = row.text("oid");
  const std::string exchange = row.member("exchange", row.request.caller, proto::ORG_KIND_EXCHANGE);
  row.plan.label = row.text("name", oid);
  if (!oid.empty()) row.plan.keys.push_back({"oid", ledger::org_key(oid)});
  const auto state = oid.empty() ? std::nullopt : row.read<proto::OrgState>(ledger::org_key(oid));
  if (!state) return plan_admission(row, exchange);

  row.plan.subject = ledger::org_key(oid);
  if (state->status() == proto::ORG_STATUS_EXITED) return row.wait("ended");
  proto::OrgRegister before;
  *before.mutable_kinds() = state->kinds();
  proto::OrgRegister after = before;
  row.fill("admission", after, false);
  row.check_unchanged(before, after, {"kinds"});

  proto::Org body;
  body.mutable_update()->set_oid(oid);
  proto::OrgProfile& profile = *body.mutable_update()->mutable_profile() = state->profile();
  row.fill("profile", profile, false);
  if (is_same(profile, state->profile())) return;
  Step& step = row.send("update", exchange, kOrgRecord, body);
  step.usages = {"officer", "cdo"};
  step.cosigners = {oid};
}

}  // namespace circula::node::imports
