// What holders ask the registrar for: a transfer, a change, a renewal, the end of a title. It is agreed as soon as they
// have signed, and counts when the registrar has answered (TitleAnswer). So a request changes nothing but the list of what
// waits; what must hold is asked again when it counts.
#pragma once

#include <string>

#include "ledger/assets/registered.h"
#include "ledger/assets/title.pb.h"
#include "ledger/state/execution.h"

namespace circula::ledger {

inline constexpr std::uint16_t kRecordAssetUpdate = 7;

// Whether the registrar in charge has signed with the parties, so that a transfer counts at once.
[[nodiscard]] bool registrar_has_signed(Execution& execution, const Registered& subject);

// REQUIRES: `asked` has what is asked for; the rest is filled in. E_DUPLICATE, E_LIMIT.
[[nodiscard]] Result<void> ask_registrar(Execution& execution, const Registered& subject,
                                         proto::TitleRequestState asked);
[[nodiscard]] Result<void> answer_request(Execution& execution, const proto::TitleAnswer& body);
// Runs the guards for approving the request, and checks that its signers still have their standing.
[[nodiscard]] Result<void> permit_approval(Execution& execution, const Registered& subject,
                                           const proto::TitleRequestState& asked, const std::string& field);

// The shares of a right that a holder has promised in pending transfers and surrenders.
[[nodiscard]] std::uint64_t reserved_ppm(Execution& execution, const Registered& subject,
                                         proto::RightKind right, const std::string& holder);
// Requires the recipients of the pending transfers of each holder that has signed. Does nothing before rules 3.
[[nodiscard]] Result<void> require_signers_transferees(Execution& execution, const Registered& subject,
                                                       std::string_view field);
// Ends pending changes and deregistrations when shares move, because the new holders have not signed them. Returns
// whether `title` has changed; the caller writes it.
bool end_holder_requests(Execution& execution, proto::TitleState& title);
// The same for a seizure, which also ends the holder's pending transfers and surrenders of the right. Writes the title.
void end_requests_on_seizure(Execution& execution, const Registered& subject, proto::RightKind right,
                             const std::string& holder);

// Extends the title by the period in which its holders can request a renewal.
void postpone_expiry(Execution& execution, const ShortId& id, proto::TitleState title);
// At a title's end: a renewal that the registrar has left unanswered for longer than it may counts.
[[nodiscard]] bool renewed_by_silence(Execution& execution, const ShortId& id, proto::TitleState title);
// Of a title that is over, but for the one that is being `decided`.
void end_requests(Execution& execution, const proto::TitleState& title, std::string_view decided);

// Since rules 4, a registrar that cannot approve a renewal does not grant it by silence either.
[[nodiscard]] bool silence_counts(Execution& execution, const Registered& subject,
                                  const proto::TitleRequestState& request);

}  // namespace circula::ledger
