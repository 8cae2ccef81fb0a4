// Titles since rules 2: what an application by one or several organisations gives them, and for how long. Several may
// hold the same right to the same data; none excludes the other.
//
// asset/ and product/ say how far a certification has come, certificate/ and right/ what it gave, as under rules 1.
// title/<id> has the rest: which rights were applied for, the registrar's clocks, remarks, the end, and what waits or
// stops it. data/<digest> lists all titles to the same data.
//
// Invariants: 1. a right has a table exactly when the title has it and was certified; 2. a title ends at most five years
// after it was issued or renewed (TitleTerms), and a lapsed one binds nobody's leaving; 3. what its holders ask for
// (title_request.h) counts when the registrar has answered.
#pragma once

#include <string>
#include <vector>

#include "ledger/assets/registered.h"
#include "ledger/assets/title.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kTitleFamily;

// Each effect on title/ is its whole state.
inline constexpr std::uint16_t kEffectTitleApplied = 602;
inline constexpr std::uint16_t kEffectDataListed = 603;
inline constexpr std::uint16_t kEffectTitleRequested = 701;
inline constexpr std::uint16_t kEffectRequestDecided = 702;
inline constexpr std::uint16_t kEffectTitleClock = 811;
inline constexpr std::uint16_t kEffectTitleIssued = 812;
inline constexpr std::uint16_t kEffectTitleNoted = 813;
inline constexpr std::uint16_t kEffectTitleAnswered = 814;
inline constexpr std::uint16_t kEffectTitleOver = 815;
inline constexpr std::uint16_t kEffectVoucherNamed = 816;
inline constexpr std::uint16_t kEffectCertificateRenewed = 817;
inline constexpr std::uint16_t kEffectTitleObjected = 902;
inline constexpr std::uint16_t kEffectTitleLent = 1204;
inline constexpr std::uint16_t kEffectTitleLicensed = 1405;
inline constexpr std::uint16_t kEffectTitleStopped = 3303;

// Due work: the certificate has ended and was not renewed.
inline constexpr std::uint16_t kDueTitleLapses = 802;

[[nodiscard]] proto::TitleTerms default_title_terms();
// The clocks, as the members have set them.
[[nodiscard]] proto::TitleTerms title_terms(Execution& execution);
[[nodiscard]] std::int64_t working_days_later(Execution& execution, std::int64_t from_s, std::uint32_t days);

// What rules 1 certified has all three rights.
[[nodiscard]] proto::TitleState title_of(Execution& execution, const Registered& subject);
[[nodiscard]] bool has_right(const proto::TitleState& title, proto::RightKind right);
void write_title(Execution& execution, const ShortId& id, std::uint16_t effect_type,
                 const proto::TitleState& title);

// An application whose clocks begin now.
[[nodiscard]] proto::TitleState applied_title(Execution& execution, const std::string& applicant);

// Refused, revoked, given up, or at its end.
[[nodiscard]] bool is_title_over(const Execution& execution, const Registered& subject);
// Whether the title has a certificate that can be revoked. Products derived from it stay on sale until then.
[[nodiscard]] bool is_revocable(const Execution& execution, const Registered& subject);
// The title is over, and with it what its holders have asked for and others object to, but for what is being `decided`.
void end_title(Execution& execution, const ShortId& id, proto::TitleState title,
               std::string_view decided = {});

// Lists an asset among the titles to some data, or no longer: E_LIMIT. It is listed when it is published, so that nobody
// fills a list with applications.
[[nodiscard]] Result<void> list_in_data(Execution& execution, const std::string& data, const ShortId& asset);
void take_from_data(Execution& execution, const std::string& data, const ShortId& asset);
// The assets in the title list of a digest or, if the list is empty, the asset that registered it under rules 1.
[[nodiscard]] std::vector<ShortId> listed_titles(Execution& execution, const std::string& data);
// A frozen title stays in its title lists after it ends, so that it keeps blocking twins.
[[nodiscard]] bool stays_listed(Execution& execution, const Registered& subject);
// How many others of them have a certificate in force.
[[nodiscard]] int other_titles_in_force(Execution& execution, const proto::TitleState& title,
                                        const ShortId& own);

// The terms' days after `from_s`, and that `to_s` is no later: E_TIME.
[[nodiscard]] std::int64_t last_title_end(Execution& execution, std::int64_t from_s);
[[nodiscard]] Result<void> check_title_end(Execution& execution, std::int64_t from_s, std::int64_t to_s,
                                           const std::string& field);

// The number of the national register, "SJ" and 13 more characters: E_FORMAT; E_DUPLICATE when another title in force has
// it.
[[nodiscard]] Result<void> check_national_no(Execution& execution, const std::string& number,
                                             const ShortId& subject, const std::string& field);
void name_voucher(Execution& execution, const std::string& number, const ShortId& subject);
[[nodiscard]] Result<void> check_remarks(std::uint32_t rules,
                                         const google::protobuf::RepeatedPtrField<std::string>& remarks,
                                         const std::string& field);

// False once the application is accepted or deemed accepted.
[[nodiscard]] inline bool awaits_acceptance(const proto::TitleState& title, std::int64_t time_s) {
  return title.accepted_at_s() == 0 && time_s < title.accept_by_s();
}

}  // namespace circula::ledger
