// SHARE, and the reports on shared data.
#include "tests/adversary/move.h"
#include "tests/ledger/share_records.h"

namespace circula::ledger::testing {
namespace {

// Usually an organisation with the credential, if there is one.
std::string some_department(Turn& t, const std::string& except = {}) {
  Ids accredited;
  for (const char* name : {"provider", "vendor-b", "buyer", "merchant", "broker"}) {
    const std::string oid = t.named({name});
    const SubjectKey key =
        attested_key(proto::ATTESTATION_KIND_CREDENTIAL, credential_scope(oid, proto::ACTIVITY_DEPARTMENT));
    if (oid != except && t.read<proto::AttestationState>(key).to_s() > t.in_days(0))
      accredited.push_back(oid);
  }
  return t.one_in(10) ? t.anybody() : t.among(accredited);
}

proto::CatalogueContent some_entry_content(Turn& t, const std::string& code) {
  return entry_content(
      code, t.one_in(6)
                ? t.one_of({proto::SHARING_ATTRIBUTE_UNSPECIFIED, proto::SHARING_ATTRIBUTE_NOT_SHARED})
                : t.one_of({proto::SHARING_ATTRIBUTE_UNCONDITIONAL, proto::SHARING_ATTRIBUTE_CONDITIONAL}));
}

void catalogue_enter(Turn& t, proto::CatalogueContent& body) {
  t.signer(some_department(t));
  body = some_entry_content(t, std::to_string(t.world.serial()));
}

void catalogue_change(Turn& t, proto::CatalogueContent& body) {
  const auto entry = t.read<proto::CatalogueState>("catalogue", t.id);
  t.signer(entry.provider());
  body = some_entry_content(t, (entry.has_content() ? entry.content() : entry.proposed()).code());
}

template <proto::Share::OpCase operation>
proto::Share sharing_operation(const Turn& t, std::uint32_t number) {
  return share_body(proto::Share::descriptor()->FindFieldByNumber(operation)->name(), short_id(t.id), number);
}

template <proto::Share::OpCase operation>
void catalogue_update(Turn& t, proto::Share& body) {
  const auto entry = t.read<proto::CatalogueState>("catalogue", t.id);
  t.signer(operation == proto::Share::kRetire || t.one_in(8) ? entry.provider() : t.regulator());
  body = sharing_operation<operation>(t, t.one_in(8) ? 1 : entry.revision());
}

void sharing_request(Turn& t, proto::Share& body) {
  t.signer(some_department(t, t.read<proto::CatalogueState>("catalogue", t.id).provider()));
  body = share_request_body(short_id(t.id), t.in_days(t.one_of({2, 400})));
}

template <proto::Share::OpCase operation>
void sharing_update(Turn& t, proto::Share& body) {
  const auto share = t.read<proto::ShareState>("share", t.id);
  body = sharing_operation<operation>(t, t.one_of({1U, 10U, 10U, 11U}));
  const bool is_receivers = body.has_complete() || body.has_correct() || body.has_end();
  const std::string& usual = is_receivers ? share.receiver() : share.provider();
  t.signer(t.one_in(4) ? t.one_of({share.provider(), share.receiver(), t.regulator(), t.anybody()}) : usual);
  if (body.has_grant() && t.one_in(3))
    body.mutable_grant()->mutable_terms()->add_purposes(t.one_of({"audit", "credit"}));
}

void attest_use(Turn& t, proto::Attest& body) {
  const auto share = t.read<proto::ShareState>("share", t.id);
  t.signer(t.one_in(6) ? t.anybody() : share.receiver());
  body = share_report_body(short_id(t.id),
                           static_cast<std::uint32_t>(civil_date(day_of(share.provided_at_s())).year));
}

}  // namespace

Moves share_moves() {
  using Share = proto::Share;
  return {
      {"SHARE 1 enter", "", 1, catalogue_enter},
      {"SHARE 1 change", "catalogue", 1, catalogue_change},
      {"SHARE 1 retire", "catalogue", 1, catalogue_update<Share::kRetire>},
      {"SHARE 1 publish", "catalogue", 1, catalogue_update<Share::kPublish>},
      {"SHARE 1 return", "catalogue", 1, catalogue_update<Share::kReturn>},
      {"SHARE 1 request", "catalogue", 1, sharing_request},
      {"SHARE 1 ask", "share", 1, sharing_update<Share::kAsk>},
      {"SHARE 1 complete", "share", 1, sharing_update<Share::kComplete>},
      {"SHARE 1 extend", "share", 1, sharing_update<Share::kExtend>},
      {"SHARE 1 grant", "share", 1, sharing_update<Share::kGrant>},
      {"SHARE 1 refuse", "share", 1, sharing_update<Share::kRefuse>},
      {"SHARE 1 provided", "share", 1, sharing_update<Share::kProvided>},
      {"SHARE 1 correct", "share", 1, sharing_update<Share::kCorrect>},
      {"SHARE 1 corrected", "share", 1, sharing_update<Share::kCorrected>},
      {"SHARE 1 suspend", "share", 1, sharing_update<Share::kSuspend>},
      {"SHARE 1 resume", "share", 1, sharing_update<Share::kResume>},
      {"SHARE 1 end", "share", 1, sharing_update<Share::kEnd>},
      {"ATTEST 1 use", "share", 1, attest_use},
  };
}

}  // namespace circula::ledger::testing
