// Changes config/terms and the calendar of any test chain, by resolutions that take effect at once. Each function throws
// if its resolution is rejected.
#pragma once

#include "ledger/members/terms.h"
#include "tests/ledger/test_chain.h"

namespace circula::ledger::testing {

[[nodiscard]] proto::Terms stored_terms(TestChain& chain);
void set_term(TestChain& chain, const std::string& field, std::int64_t value);
// "risk_required" or "compliance_required".
inline void turn_on(TestChain& chain, const std::string& field) { set_term(chain, field, 1); }

// Adds the official holidays and make-up working days after the current day. REQUIRES: the calendar is empty.
void load_official_calendar(TestChain& chain);

// Takes a TestChain::organisation_entry().
void admit_by_resolution(TestChain& chain, const proto::GenesisOrganisation& organisation);

}  // namespace circula::ledger::testing
