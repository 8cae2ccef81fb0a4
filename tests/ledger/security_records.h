// Valid bodies for personal data and its filings, for tests to alter.
#pragma once

#include "tests/ledger/attest_records.h"

namespace circula::ledger::testing {

[[nodiscard]] inline proto::AssetRegister personal_asset_body(
    const std::string& title, proto::PersonalInformation level = proto::PERSONAL_INFORMATION_PERSONAL) {
  proto::AssetRegister body = asset_body(title);
  body.mutable_description()->set_personal_information(level);
  body.mutable_description()->mutable_content()->set_salted(true);
  return body;
}

// The consent of 60,000 persons.
[[nodiscard]] inline proto::Attest lawful_basis_body(const ShortId& asset,
                                                     const std::string& purpose = "research") {
  proto::Attest body = attest_body(proto::ATTESTATION_KIND_BASIS, title_scope(asset));
  body.mutable_basis()->set_ground(proto::LEGAL_GROUND_CONSENT);
  body.mutable_basis()->set_persons(60'000);
  body.mutable_basis()->add_purposes(purpose);
  return body;
}

[[nodiscard]] inline proto::Attest export_body(const proto::AttestationScope& scope, proto::ExportRoute route,
                                               std::uint64_t persons) {
  proto::Attest body = attest_body(proto::ATTESTATION_KIND_EXPORT, scope);
  body.mutable_export_()->set_route(route);
  body.mutable_export_()->set_persons(persons);
  return body;
}

// Region 81 is Hong Kong, and thus abroad.
inline void relocate(TestChain& chain, const std::string& name, const std::string& region,
                     const std::string& parent = {}) {
  proto::Org body;
  body.mutable_update()->set_oid(chain.oid(name));
  proto::OrgProfile& profile = *body.mutable_update()->mutable_profile();
  profile = chain.read<proto::OrgState>(org_key(chain.oid(name)))->profile();
  profile.set_region(region);
  std::vector<std::string> signers{"exchange", "regulator"};
  if (!parent.empty()) {
    profile.set_parent(chain.oid(parent));
    signers.push_back(parent);
  }
  require_ok(chain.submit(spec(name, kOrg, body, signers)));
}

}  // namespace circula::ledger::testing
