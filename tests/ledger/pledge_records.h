// Valid bodies of record 13 PLEDGE, for tests to alter. They pledge right O.
#pragma once

#include "ledger/pledges/pledge.h"
#include "tests/ledger/attest_records.h"

namespace circula::ledger::testing {

[[nodiscard]] inline proto::Pledge pledge_open_body(const ShortId& title, std::uint32_t ppm,
                                                    const std::string& lender_oid, Seconds maturity_s) {
  proto::Pledge body;
  proto::PledgeOpen& open = *body.mutable_open();
  open.set_subject(std::string(title.text()));
  open.set_right(proto::RIGHT_KIND_OPERATION);
  open.set_ppm(ppm);
  open.set_lender(lender_oid);
  open.set_secured_minor(100'000'000);
  open.set_currency("CNY");
  open.set_maturity_s(maturity_s);
  return body;
}

[[nodiscard]] inline proto::Pledge pledge_release_body(const ShortId& id, bool with_document = false) {
  proto::Pledge body;
  body.mutable_release()->set_pledge(std::string(id.text()));
  if (with_document) *body.mutable_release()->mutable_document() = data_digest("judgment");
  return body;
}

[[nodiscard]] inline proto::Pledge pledge_enforce_body(const ShortId& id, const proto::PledgeState& pledge,
                                                       const std::string& purchaser_oid) {
  proto::Pledge body;
  proto::PledgeEnforce& enforce = *body.mutable_enforce();
  enforce.set_pledge(std::string(id.text()));
  enforce.set_to(purchaser_oid);
  *enforce.mutable_document() = data_digest("sale");
  enforce.set_subject(pledge.subject());
  enforce.set_right(pledge.right());
  enforce.set_ppm(pledge.ppm());
  return body;
}

}  // namespace circula::ledger::testing
