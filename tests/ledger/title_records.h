// Bodies of the records that rules 2 bring to titles.
#pragma once

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "ledger/assets/title.pb.h"
#include "tests/ledger/asset_records.h"

namespace circula::ledger::testing {

template <class Body>
[[nodiscard]] RecordSpec title_spec(std::string author, std::uint16_t type, std::uint16_t version,
                                    const Body& body, std::vector<std::string> signers = {}) {
  RecordSpec record = spec(std::move(author), type, body, std::move(signers));
  record.version = version;
  return record;
}

[[nodiscard]] inline proto::TitleApplication application_body(TestChain& chain, const std::string& title,
                                                              const std::vector<std::string>& applicants,
                                                              proto::TitleBasis basis) {
  proto::TitleApplication body;
  *body.mutable_description() = asset_body(title).description();
  std::vector<std::string> oids;
  for (const std::string& applicant : applicants) oids.push_back(chain.oid(applicant));
  std::ranges::sort(oids);
  for (const std::string& oid : oids) body.add_applicants(oid);
  body.set_basis(basis);
  return body;
}

// Adopts "provider"'s data for a year, with all of right O for the holder.
[[nodiscard]] inline proto::TitleDecision adoption_body(TestChain& chain, const std::string& data,
                                                        const std::string& national_no,
                                                        const std::string& holder) {
  proto::TitleDecision body;
  proto::TitleAdoption& adoption = *body.mutable_adopt();
  *adoption.mutable_description() = asset_body(data).description();
  adoption.set_applicant(chain.oid("provider"));
  adoption.set_national_no(national_no);
  adoption.set_valid_to_s(static_cast<std::int64_t>(chain.time_ms() / 1000) + kYearSeconds);
  adoption.add_operation()->set_oid(chain.oid(holder));
  adoption.mutable_operation(0)->set_ppm(1'000'000);
  *adoption.mutable_extract() = data_digest("extract");
  return body;
}

}  // namespace circula::ledger::testing
