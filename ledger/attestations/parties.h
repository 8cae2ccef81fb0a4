// The organisations involved in an attestation: its clients, its assessor and its regulators. These functions read
// only public subjects, and require a scope that has passed check_attestation_scope().
#pragma once

#include <set>

#include "ledger/attestations/attestation.h"

namespace circula::ledger {

// The holders of any right to the title, or its applicants before certification.
[[nodiscard]] std::set<std::string> title_owners(Execution& execution, const ShortId& title);

// True for the kinds department, tax authority and regulator.
[[nodiscard]] bool is_government_body(Execution& execution, const std::string& oid);

// Returns the clients that must sign: the scope's organisation or client, all applicants, or after certification the
// holders of a majority of one right. If the signers have no majority, the largest holders complete one.
[[nodiscard]] Result<std::set<std::string>> find_clients(Execution& execution,
                                                         const proto::AttestationScope& scope);
// The same for right O alone. Empty if the title lacks that right.
[[nodiscard]] std::set<std::string> operating_majority(Execution& execution, const ShortId& title);

// E_RELATED if the issuer is affiliated with a client, the recipient, or an applicant or holder of the title.
[[nodiscard]] Result<void> check_issuer_independent(Execution& execution,
                                                    const proto::AttestationState& attestation);

// Whether `oid` is a regulator with jurisdiction over the attestation's title or one of its clients.
[[nodiscard]] bool regulates(Execution& execution, const std::string& oid,
                             const proto::AttestationState& attestation);
// Whether `oid` may override an act of `regulator`: it is that regulator or has a strictly wider jurisdiction. The
// acts of a regulator that no longer has jurisdiction pass to those that regulate the attestation.
[[nodiscard]] bool can_overrule(Execution& execution, const std::string& oid, const std::string& regulator,
                                const proto::AttestationState& attestation);

}  // namespace circula::ledger
