// ORG, KEY, CLOCK and APPROVAL.
#include "ledger/approvals/approval.pb.h"
#include "ledger/members/clock.pb.h"
#include "tests/adversary/move.h"
#include "tests/ledger/identity_records.h"

namespace circula::ledger::testing {
namespace {

std::string some_key(Turn& t, const std::string& owner) {
  const std::vector<std::string> keys = t.world.keys_of(owner);
  return keys.empty() ? "unregistered" : t.world.draw.of(keys);
}

void org_register(Turn& t, proto::Org& body) {
  const std::string oid = test_oid(t.world.serial());
  t.signer(t.exchange());
  body = registration(t.world.chain, t.world.new_key(oid, oid), oid);
}

void org_update(Turn& t, proto::OrgUpdate& op) {
  const bool joins_group = t.one_in(2);  // which makes registrars and applicants sister companies
  op.set_oid(t.signer(!joins_group ? t.anybody() : t.one_in(2) ? t.trader() : t.named({"registrar-2"})));
  *op.mutable_profile() = t.read<proto::OrgState>(org_key(op.oid())).profile();
  if (joins_group) return op.mutable_profile()->set_parent(t.named({"department"}));
  op.mutable_profile()->set_region(t.one_of({"35", "44", "81"}));
  if (t.cheats()) op.mutable_profile()->set_parent(t.anybody());
}

void org_suspend(Turn& t, proto::OrgSuspend& op) {
  const bool by_exchange = t.one_in(2);
  t.signer(by_exchange ? t.exchange() : t.regulator());
  op.set_oid(by_exchange ? t.newcomer() : t.anybody());
  t.honest_if(by_exchange || t.world.colludes(op.oid()));
}

void org_reinstate(Turn& t, proto::OrgReinstate& op) {
  t.signer(t.one_in(4) ? t.exchange() : t.regulator());
  Ids suspended = t.world.objects("org");
  std::erase_if(suspended, [&](const std::string& oid) {
    const auto state = t.read<proto::OrgState>(org_key(oid));
    return state.status() != proto::ORG_STATUS_SUSPENDED && !state.has_suspending_exchange();
  });
  op.set_oid(t.among(suspended));
}

void org_exit(Turn& t, proto::OrgExit& op) {
  op.set_oid(t.signer(t.one_in(2) ? t.id : t.anybody()));
  t.signer(t.exchange());
}

void key_add(Turn& t, proto::Key& body) {
  const std::string oid = t.signer(t.anybody());
  const auto usage = t.one_of({proto::KEY_USAGE_OFFICER, proto::KEY_USAGE_CDO, proto::KEY_USAGE_FINANCE});
  body = addition(t.world.chain, t.world.new_key(oid, oid), oid, usage);
}

void key_rotate(Turn& t, proto::Key& body) {
  const std::string oid = t.signer(t.anybody());
  const std::string old = some_key(t, t.cheats() ? t.anybody() : oid);
  body = rotation(t.world.chain, old, t.world.new_key(oid, oid), oid, t.in_days(1));
}

void key_revoke(Turn& t, proto::Key& body) {
  const std::string oid = t.signer(t.anybody());
  body = revocation(t.world.chain, some_key(t, t.cheats() ? t.anybody() : oid));
}

// Nobody loses a key in a search, so no recovery is honest.
void key_recover(Turn& t, proto::Key& body) {
  const std::string author = t.signer(t.among(t.world.coalition()));
  const std::string owner = t.anybody();
  for (const std::string& oid : t.world.coalition()) t.signer(oid);
  t.honest_if(false);
  body = recovery(t.world.chain, t.world.new_key(owner, author), owner);
}

void clock_advance(Turn& t, proto::ClockMove& body) {
  t.signer(t.exchange());
  t.world.wait_until(t.in_days(t.one_of({0, 1, 1, 4, 12, 35})) + 1);
  body.set_to_ms(t.world.chain.time_ms());
}

// By the organisation's first officer, who is also the record's author.
void sign_draft(Turn& t, const std::string& oid, const std::string& draft, proto::EnvelopeSignature& given) {
  TestChain& chain = t.world.chain;
  const crypto::SigningKey& key = chain.key(chain.name_of(t.signer(oid)));
  const Bytes bytes =
      envelope_signing_bytes(chain.genesis().chain_id(), {crypto::leaf_hash(crypto::as_bytes(draft))});
  given.set_public_key(std::string(key.public_key().text()));
  given.set_signature(std::string(key.sign(bytes).text()));
}

// Drafts are never submitted: the other moves already obtain every signature that the inbox could collect.
void approval_ask(Turn& t, proto::ApprovalAsk& op) {
  const std::string oid = t.trader();
  RecordSpec draft = spec(t.world.chain.name_of(oid), kOrg, exit_of(oid), {"exchange"});
  draft.lifetime_ms = 30 * kDayMs;
  op.set_draft(std::string(crypto::as_text(t.world.chain.record_bytes(draft))));
  sign_draft(t, oid, op.draft(), *op.add_signatures());
}

void approval_give(Turn& t, proto::ApprovalGive& op) {
  op.set_approval(t.id);
  sign_draft(t, t.exchange(), t.read<proto::ApprovalState>("approval", t.id).draft(), *op.add_signatures());
}

void approval_decline(Turn& t, proto::ApprovalDecline& op) {
  t.signer(t.exchange());
  op.set_approval(t.id);
  op.set_reason("not agreed");
}

}  // namespace

Moves member_moves() {
  return {
      {"ORG 1 register", "", 1, org_register},
      {"ORG 1 update", "", 1, org_update},
      {"ORG 1 suspend", "", 1, org_suspend},
      {"ORG 1 reinstate", "", 1, org_reinstate},
      {"ORG 1 exit", "org", 2, org_exit},
      {"KEY 1 add", "", 1, key_add},
      {"KEY 1 rotate", "", 1, key_rotate},
      {"KEY 1 revoke", "", 1, key_revoke},
      {"KEY 1 recover", "", 6, key_recover},
      {"CLOCK 1", "", 8, clock_advance},
      {"APPROVAL 1 ask", "", 2, approval_ask},
      {"APPROVAL 1 give", "approval", 2, approval_give},
      {"APPROVAL 1 decline", "approval", 2, approval_decline},
  };
}

}  // namespace circula::ledger::testing
