// What a contract permits its buyer to do: subject licence/<id of the contract>. It is conditional until the
// first delivery starts, then active until its time is over.
//
// Exclusive licences, those that may be passed on and those without a sale are given by record 12 (lending.h).
#pragma once

#include "ledger/state/registry.h"
#include "ledger/trade/contract.pb.h"

namespace circula::ledger {

extern const Family kLicenceFamily;

// Due work: the time of a licence is over.
inline constexpr std::uint16_t kDueLicenceEnds = 1701;

[[nodiscard]] bool has_act(const proto::LicenceTerms& terms, proto::LicenceAct act);

// E_FORMAT, E_LIMIT, E_PI_FIELD, E_TERMS.
[[nodiscard]] Result<void> check_licence_form(Execution& execution, const proto::LicenceTerms& terms,
                                              const std::string& field);
// Of a contract: the same, E_EXCLUSIVE, E_NO_SUBLICENCE.
[[nodiscard]] Result<void> check_licence_terms(Execution& execution, const proto::LicenceTerms& terms,
                                               const std::string& field);
// Whether it covers the purpose and the region of an order: E_PURPOSE, E_SCOPE_EXCEEDS.
[[nodiscard]] Result<void> check_covers(const CodeBook& codes, const proto::LicenceTerms& terms,
                                        const std::string& purpose, const std::string& territory,
                                        const std::string& field);

void grant_licence(Execution& execution, const ShortId& licence, const proto::LicenceState& granted);
// A delivery in this mode at ledger time is within it: E_LICENCE_INACTIVE, E_SCOPE_EXCEEDS.
[[nodiscard]] Result<void> check_delivery(Execution& execution, const ShortId& licence,
                                          proto::DeliveryMode mode, const std::string& field);
// A delivery may still come: E_LICENCE_INACTIVE when it is terminated or its time is over.
[[nodiscard]] Result<void> check_not_over(Execution& execution, const ShortId& licence,
                                          const std::string& field);
// Runs the action's guards on the product version that an exchange contract licenses.
[[nodiscard]] Result<void> permit_on_contract(Execution& execution, Action action, const ShortId& contract,
                                              const std::string& field);
// The first delivery starts.
void activate_licence(Execution& execution, const ShortId& licence);
// Nothing will be delivered. A licence that was active runs on until its end.
void terminate_licence(Execution& execution, const ShortId& licence);

// Runs the guards of Action::kProvide for a contract's licence.
[[nodiscard]] Result<void> permit_licensed_sale(Execution& execution, const proto::LicenceState& licence,
                                                const std::string& field);

}  // namespace circula::ledger
