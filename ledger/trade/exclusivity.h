// The restrictions that a sole or exclusive licence places on other organisations. Under rules 2 it excludes
// overlapping licences. From rules 3, guards also restrict derivation and the acquisition of right U.
#pragma once

#include <set>
#include <string>

#include "ledger/assets/title.pb.h"
#include "ledger/state/registry.h"
#include "ledger/trade/lending.pb.h"

namespace circula::ledger {

extern const Family kExclusivityFamily;

// The licensees of a standalone licence and all its parents; none for an empty id.
[[nodiscard]] std::set<std::string> licensees_from(Execution& execution, std::string grant);

// A new licence conflicts with none of the title's, except those of its licensee or of `above`: E_EXCLUSIVE.
[[nodiscard]] Result<void> check_beside(Execution& execution, const proto::TitleState& title,
                                        const std::string& licensee, const proto::LicenceTerms& terms,
                                        const std::set<std::string>& above, const std::string& field);
// Nobody else has an exclusive licence to the same acts, at the same place and time: E_EXCLUSIVE.
[[nodiscard]] Result<void> check_nothing_exclusive(Execution& execution, const ShortId& subject,
                                                   const std::string& licensee,
                                                   const proto::LicenceTerms& terms,
                                                   const std::string& field);
// A report states no terms, so it conflicts with any third party's sole or exclusive licence: E_EXCLUSIVE.
[[nodiscard]] Result<void> check_report_not_excluded(Execution& execution,
                                                     const proto::ContractReport& report);

// The holders' sole and exclusive licences, and when they last granted one since rules 3.
[[nodiscard]] Revision last_exclusive_licence(Execution& execution, const ShortId& subject,
                                              bool must_derive = false);
// For Action::kDispose: refuses a record that is older than such a licence.
[[nodiscard]] std::optional<Veto> newer_licence_guard(Execution& execution, const Target& target);

}  // namespace circula::ledger
