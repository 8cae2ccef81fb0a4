// Valid records of type 31 SHARE, for tests to alter. Any member of a TestChain can be accredited as a department.
#pragma once

#include "ledger/sharing/catalogue_content.h"
#include "ledger/sharing/share.h"
#include "tests/ledger/attest_records.h"

namespace circula::ledger::testing {

[[nodiscard]] inline RecordSpec department_credential_spec(const std::string& oid,
                                                           const std::string& regulator = "regulator") {
  proto::Attest body = attest_body(proto::ATTESTATION_KIND_CREDENTIAL, organisation_scope(oid));
  body.mutable_credential()->add_activities(proto::ACTIVITY_DEPARTMENT);
  return spec(regulator, kRecordAttest, body);
}

[[nodiscard]] inline proto::CatalogueContent entry_content(
    const std::string& code, proto::SharingAttribute attribute = proto::SHARING_ATTRIBUTE_CONDITIONAL) {
  proto::CatalogueContent content;
  content.set_code(code);
  content.set_name("Register " + code);
  content.add_modes(proto::DELIVERY_MODE_FILE);
  content.add_modes(proto::DELIVERY_MODE_API);
  content.set_grade(3);
  content.set_personal_information(proto::PERSONAL_INFORMATION_PERSONAL);
  content.set_attribute(attribute);
  if (attribute == proto::SHARING_ATTRIBUTE_CONDITIONAL) content.set_conditions("For benefit decisions only");
  if (attribute == proto::SHARING_ATTRIBUTE_NOT_SHARED) content.set_legal_basis("Statistics Law");
  return content;
}

[[nodiscard]] inline proto::Share entry_body(const proto::CatalogueContent& content, bool is_change = false) {
  proto::Share body;
  *(is_change ? body.mutable_change() : body.mutable_enter()) = content;
  return body;
}

// Any operation on an existing entry or request, other than `change` and `request`. `number` is the revision, or the
// working days of an extension.
[[nodiscard]] inline proto::Share share_body(const std::string& operation, const ShortId& id,
                                             std::uint32_t number = 1) {
  proto::Share body;
  auto& part = *proto::Share::GetReflection()->MutableMessage(
      &body, proto::Share::descriptor()->FindFieldByName(operation));
  const auto& type = *part.GetDescriptor();
  const auto& reflection = *part.GetReflection();
  reflection.SetString(&part, type.field(0), std::string(id.text()));
  if (const auto* field = type.FindFieldByName("reason"))
    reflection.SetString(&part, field, "reason to " + operation);
  if (const auto* field = type.FindFieldByName(body.has_extend() ? "working_days" : "revision"))
    reflection.SetUInt32(&part, field, number);
  if (body.has_complete()) *body.mutable_complete()->mutable_document() = data_digest("security plan");
  return body;
}

[[nodiscard]] inline proto::Share share_request_body(const ShortId& entry, std::int64_t to_s) {
  proto::Share body;
  proto::ShareRequest& request = *body.mutable_request();
  request.set_catalogue(std::string(entry.text()));
  *request.mutable_basis() = data_digest("duty");
  request.set_scenario("Eligibility checks");
  proto::ShareTerms& terms = *request.mutable_terms();
  terms.add_purposes("audit");
  terms.add_purposes("benefits");
  terms.add_modes(proto::DELIVERY_MODE_API);
  terms.set_to_s(to_s);
  return body;
}

// Signed with the organisation's cdo key.
[[nodiscard]] inline RecordSpec share_spec(const std::string& name, const proto::Share& body,
                                           std::vector<std::string> signers = {}) {
  return spec(name + ".cdo", kRecordShare, body, std::move(signers));
}

// A year's use or, without a year, the erasure.
[[nodiscard]] inline proto::Attest share_report_body(const ShortId& share, std::uint32_t year = 0) {
  proto::AttestationScope scope;
  scope.set_share(std::string(share.text()));
  scope.set_year(year);
  return attest_body(year == 0 ? proto::ATTESTATION_KIND_ERASURE : proto::ATTESTATION_KIND_USE, scope);
}

// REQUIRES: the content has an attribute, and the provider a department credential.
inline ShortId published_entry(TestChain& chain, const std::string& provider,
                               const proto::CatalogueContent& content) {
  const ShortId id = catalogue_entry_id(chain.oid(provider), content.code());
  require_ok(chain.submit(share_spec(provider, entry_body(content))));
  require_ok(chain.submit(share_spec("regulator", share_body("publish", id))));
  return id;
}

}  // namespace circula::ledger::testing
