// The scripts of ScriptedClients that move no money.
#include "ledger/approvals/approval.h"
#include "tests/ledger/control_records.h"
#include "tests/ledger/duty_records.h"
#include "tests/ledger/lending_records.h"
#include "tests/ledger/operation_records.h"
#include "tests/ledger/pledge_records.h"
#include "tests/ledger/share_records.h"
#include "tests/sim/scripted_clients.h"

namespace circula::sim {

namespace records = ledger::testing;

ScriptedClients::Step ScriptedClients::credential(const std::string& name) {
  return fixed(records::spec("regulator", ledger::kRecordAttest, records::credential_body(chain_.oid(name))));
}

std::deque<ScriptedClients::Step> ScriptedClients::pledge_and_recall() {
  using namespace records;
  const auto value = [this](Ids& id) {
    return spec("merchant", ledger::kRecordAttest, valuation_body(id["asset"], chain_.oid("provider")),
                {"provider"});
  };
  const auto pledge = [this](Ids& id) {
    return spec("provider", ledger::kRecordPledge,
                pledge_open_body(id["asset"], 500'000, chain_.oid("bank"), chain_.now_s() + kDay),
                {"provider.cdo", "bank", "registrar"});
  };
  const auto license = [this](Ids& id) {
    return spec("provider.cdo", kLicence, licence_body(chain_, id["asset"], "buyer"), {"buyer.cdo"});
  };
  const auto erase = [](Ids& id) {
    return erasure_spec("buyer", ledger::grant_key(id["grant"]), ledger::reg_order_key(id["recall"]));
  };
  return {fixed(chain_.asset_spec("provider", "collateral"), "asset"),
          {"notice", [this](Ids& id) { return chain_.notice_spec(id["asset"]); }},
          {"issue", [this](Ids& id) { return chain_.issue_spec(id["asset"], "provider"); }},
          credential("merchant"),
          {"valuation", value},
          {"pledge", pledge},
          {"grant", license},
          {"release",
           [](Ids& id) { return spec("bank", ledger::kRecordPledge, pledge_release_body(id["pledge"])); }},
          {"recall", [](Ids& id) { return recall_spec(id["asset"]); }},
          {"erasure", erase},
          {"seizure", [this](Ids& id) { return seizure_spec(seizure_body(chain_, id["recall"])); }}};
}

std::deque<ScriptedClients::Step> ScriptedClients::sharing_and_operation() {
  using namespace records;
  const ledger::ShortId entry = ledger::catalogue_entry_id(chain_.oid("department"), "permits");
  const ledger::Seconds end_s = chain_.now_s() + 30 * kDay;
  const auto act = [](const char* operation) {
    return Step{operation, [operation](Ids& id) {
                  return share_spec("department", share_body(operation, id["share"]));
                }};
  };
  const auto operate = [](const ledger::proto::AuthorisedOperation& body) {
    return spec("department", ledger::kRecordOperation, body, {"vendor-b"});
  };
  return {credential("department"),
          credential("tax"),
          fixed(share_spec("department", entry_body(entry_content("permits")))),
          fixed(share_spec("regulator", share_body("publish", entry))),
          fixed(share_spec("tax", share_request_body(entry, end_s)), "share"),
          act("grant"),
          act("provided"),
          credential("vendor-b"),
          fixed(spec("department.cdo", kAssetRegister, public_asset_body("register")), "asset"),
          {"notice", [this](Ids& id) { return chain_.notice_spec(id["asset"]); }},
          {"issue", [this](Ids& id) { return chain_.issue_spec(id["asset"], "department"); }},
          fixed(operate(operation_authorise_body(chain_.oid("vendor-b"), end_s)), "operation"),
          {"add", [operate](Ids& id) { return operate(operation_add_body(id["operation"], id["asset"])); }},
          {"end", [operate](Ids& id) { return operate(operation_end_body(id["operation"])); }}};
}

std::deque<ScriptedClients::Step> ScriptedClients::controls() {
  using namespace records;
  const RecordSpec mandate = mandate_spec(chain_, mandate_terms(chain_, "merchant"));
  // The request expires during the run.
  const auto ask = [this, mandate](Ids&) {
    RecordSpec draft = mandate;
    draft.lifetime_ms = 60'000;
    const ledger::Bytes bytes = chain_.record_bytes(draft);
    const crypto::SigningKey& key = chain_.key(draft.author);
    const auto signed_bytes =
        ledger::envelope_signing_bytes(chain_.genesis().chain_id(), {crypto::leaf_hash(bytes)});
    ledger::proto::Approval body;
    body.mutable_ask()->set_draft(std::string(crypto::as_text(bytes)));
    ledger::proto::EnvelopeSignature& signature = *body.mutable_ask()->add_signatures();
    signature.set_public_key(std::string(key.public_key().text()));
    signature.set_signature(std::string(key.sign(signed_bytes).text()));
    return spec(draft.author, ledger::kRecordApproval, body);
  };
  return {{"ask", ask},
          fixed(policy_spec("broker", {"record_type: 16 cdo_keys: 1"})),
          fixed(mandate, "mandate"),
          {"revoke", [](Ids& id) { return mandate_revocation("merchant", id["mandate"]); }}};
}

}  // namespace circula::sim
