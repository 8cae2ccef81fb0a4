// ASSET_REGISTER, ASSET_UPDATE, CERTIFY and OBJECTION.
#include "ledger/assets/objection.pb.h"
#include "tests/adversary/move.h"

namespace circula::ledger::testing {
namespace {

proto::DataDigest known_content(Turn& t) {
  return t.read<proto::AssetState>("asset", t.world.pick("asset")).description().content();
}

proto::AssetDescription some_data(Turn& t) {
  proto::AssetDescription data = asset_body(fmt::format("Data {}", t.world.serial())).description();
  data.set_asset_class(proto::ASSET_CLASS_PUBLIC);  // matters only if the applicant is a department
  if (t.one_in(2) && t.cheats()) *data.mutable_content() = known_content(t);
  if (t.one_in(3)) {
    data.mutable_sources(0)->set_how(proto::SOURCE_KIND_DERIVED);
    data.mutable_sources(0)->set_asset(t.world.pick("asset"));
    t.honest_if(t.read<proto::TitleState>("title", data.sources(0).asset()).lent().empty());
  }
  if (t.world.chain.ledger().rules().has(Feature::kSecurityGates) && t.one_in(5)) {
    data.set_personal_information(
        t.one_of({proto::PERSONAL_INFORMATION_PERSONAL, proto::PERSONAL_INFORMATION_SENSITIVE}));
    data.mutable_content()->set_salted(true);
  }
  return data;
}

void registrar_signs(Turn& t, const std::string& title) {
  const std::string responsible = t.registration(title).registrar();
  t.signer(responsible.empty() || t.one_in(8) ? t.named({"registrar", "registrar-2"}) : responsible);
}

template <class Operation>
void give_rights(Turn& t, Operation& op, const std::string& applicant) {
  op.set_valid_to_s(t.in_days(t.one_in(10) ? 60 : 1500));
  for (proto::Holder* holder : {op.add_holding(), op.add_use(), op.add_operation()}) {
    holder->set_oid(t.one_in(4) && t.cheats() ? t.trader() : applicant);
    holder->set_ppm(1'000'000);
  }
}

void asset_register(Turn& t, proto::AssetRegister& body) {
  t.signer(t.trader());
  *body.mutable_description() = some_data(t);
}

void title_apply(Turn& t, proto::TitleApplication& body) {
  body.add_applicants(t.signer(t.trader()));
  *body.mutable_description() = some_data(t);
  body.set_basis(
      t.one_of({proto::TITLE_BASIS_OWN, proto::TITLE_BASIS_AGREEMENT, proto::TITLE_BASIS_DERIVED}));
}

template <class Operation>
void by_holders(Turn& t, Operation& op) {
  for (const char right : {'H', 'U', 'O'}) t.holders_sign(t.id, right);
  op.set_subject(t.id);
}

void title_change(Turn& t, proto::TitleChange& op) {
  by_holders(t, op);
  *op.mutable_description() = t.read<proto::AssetState>("asset", t.id).description();
  op.mutable_description()->set_region(t.one_of({"3501", "4401"}));
}

void title_renew(Turn& t, proto::TitleRenewal& op) {
  by_holders(t, op);
  op.set_to_s(t.registration(t.id).valid_to_s() + kYearSeconds);
}

void request_withdraw(Turn& t, proto::TitleRequestWithdrawal& op) {
  t.signer(t.read<proto::TitleRequestState>("title_request", t.id).by());
  op.set_title_request(t.id);
}

template <class Operation>
void by_registrar(Turn& t, Operation& op) {
  registrar_signs(t, t.id);
  op.set_subject(t.id);
}

void certify_extend(Turn& t, proto::TitleExtension& op) {
  by_registrar(t, op);
  op.set_reason("more evidence is needed");
}

void certify_notice(Turn& t, proto::TitleNotice& op) {
  by_registrar(t, op);
  if (t.one_in(2)) op.set_waived_because("published elsewhere");
}

void certify_issue(Turn& t, proto::CertifyIssue& op) {
  by_registrar(t, op);
  const proto::ProductState state = t.registration(t.id);
  if (!t.cheats()) t.world.wait_until(state.notice_ends_s());
  give_rights(t, op, state.maker());
}

void certify_issue_beside(Turn& t, proto::TitleIssue& op) {
  certify_issue(t, *op.mutable_issue());
  if (t.cheats()) op.set_beside_because("collected independently");
}

void certify_refuse(Turn& t, proto::Certify& body) {
  registrar_signs(t, t.id);
  body = refuse_body(short_id(t.id));
}

void certify_revoke(Turn& t, proto::Certify& body) {
  registrar_signs(t, t.id);
  body = revoke_body(short_id(t.id));
}

void certify_answer(Turn& t, proto::TitleAnswer& op) {
  registrar_signs(t, t.read<proto::TitleRequestState>("title_request", t.id).subject());
  op.set_title_request(t.id);
  op.set_refused(t.one_in(6));
  op.set_reason("examined");
}

void certify_group(Turn& t, proto::TitleGrouping& op) {
  by_registrar(t, op);
  op.set_data(known_content(t).digest());
  t.honest_if(false);  // different digests never describe the same data in a search
}

void certify_adopt(Turn& t, proto::TitleAdoption& op) {
  t.signer(t.among({t.named({"exchange", "exchange-2"}), t.named({"registrar-2", "exchange-2"})}));
  *op.mutable_description() = some_data(t);
  op.set_applicant(t.trader());
  op.set_national_no(fmt::format("SJ35A202303{:04}", t.world.serial() % 10'000));
  *op.mutable_extract() = t.new_digest();
  give_rights(t, op, op.applicant());
}

void objection_open(Turn& t, proto::ObjectionOpen& op) {
  t.signer(t.trader());
  op.set_subject(t.id);
  op.set_ground(proto::OBJECTION_GROUND_OWNERSHIP);
  *op.mutable_evidence() = t.new_digest();
}

void objection_reply(Turn& t, proto::ObjectionReply& op) {
  t.signer(t.registration(t.read<proto::ObjectionState>("objection", t.id).subject()).maker());
  op.set_objection(t.id);
  *op.mutable_evidence() = t.new_digest();
}

void objection_withdraw(Turn& t, proto::ObjectionWithdraw& op) {
  t.signer(t.read<proto::ObjectionState>("objection", t.id).objector());
  op.set_objection(t.id);
}

void objection_resolve(Turn& t, proto::ObjectionResolve& op) {
  if (t.one_in(3)) t.signer(t.regulator());
  registrar_signs(t, t.read<proto::ObjectionState>("objection", t.id).subject());
  op.set_objection(t.id);
  op.set_upheld(t.one_in(3));
  op.set_reason("examined");
  *op.mutable_document() = t.new_digest();
}

}  // namespace

Moves title_moves() {
  return {
      {"ASSET_REGISTER 1", "", 1, asset_register},
      {"ASSET_REGISTER 2", "", 1, title_apply},
      {"ASSET_UPDATE 1 change", "asset", 1, title_change},
      {"ASSET_UPDATE 1 renew", "title", 2, title_renew},
      {"ASSET_UPDATE 1 deregister", "title", 2, by_holders<proto::TitleDeregistration>},
      {"ASSET_UPDATE 1 withdraw", "title_request", 1, request_withdraw},
      {"CERTIFY 1 notice", "title", 1, by_registrar<proto::CertifyNotice>},
      {"CERTIFY 1 issue", "title", 1, certify_issue},
      {"CERTIFY 1 refuse", "title", 1, certify_refuse},
      {"CERTIFY 1 revoke", "title", 1, certify_revoke},
      {"CERTIFY 2 accept", "title", 1, by_registrar<proto::TitleAcceptance>},
      {"CERTIFY 2 extend", "title", 1, certify_extend},
      {"CERTIFY 2 notice", "title", 1, certify_notice},
      {"CERTIFY 2 issue", "title", 1, certify_issue_beside},
      {"CERTIFY 2 note", "title", 1, by_registrar<proto::TitleNotes>},
      {"CERTIFY 2 answer", "title_request", 3, certify_answer},
      {"CERTIFY 2 group", "asset", 2, certify_group},
      {"CERTIFY 2 adopt", "", 4, certify_adopt},
      {"OBJECTION 1 open", "title", 2, objection_open},
      {"OBJECTION 1 reply", "objection", 1, objection_reply},
      {"OBJECTION 1 withdraw", "objection", 1, objection_withdraw},
      {"OBJECTION 1 resolve", "objection", 2, objection_resolve},
  };
}

}  // namespace circula::ledger::testing
