// Record 8 CERTIFY: a registrar publishes the application of an asset or a product, and issues or refuses the
// registration certificate, or revokes it.
//
// All three rights get a table, whatever the applicant claimed: each right of what is certified has holders.
// The registrar that opened the notice decides on it, and the one that issued a certificate revokes it.
//
// Invariants (I28): 1. a certificate is issued only when the notice period is over; 2. an asset or a product
// has at most one certificate; 3. a number is given once, in rising order per registrar and year at UTC+8; 4.
// what was revoked stays revoked, its tables unchanged.
#pragma once

#include <string>

#include "ledger/assets/certificate.pb.h"
#include "ledger/assets/registered.h"
#include "ledger/assets/title.pb.h"
#include "ledger/members/identity.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kCertificateFamily;

inline constexpr std::uint16_t kEffectAssetCertified = 803;

// Who deals with the application or the title now.
[[nodiscard]] std::string registrar_in_charge(Execution& execution, const Registered& subject);
// That one is the author: E_ROLE, E_POLICY, E_SCOPE. Its standing.
[[nodiscard]] Result<proto::OrgState> require_registrar(Execution& execution, const Registered& subject);
// The same, for what the applicants gain by: E_RELATED. Refusing and revoking are left to any registrar in charge: whoever
// makes itself its relative would else keep its certificate for ever.
[[nodiscard]] Result<proto::OrgState> require_independent_registrar(Execution& execution,
                                                                    const Registered& subject);

// Publishes an application: until the end of the period, or of none when that is waived.
[[nodiscard]] Result<void> open_notice(Execution& execution, const std::string& subject, bool waived,
                                       const std::string& field);

// What a certificate is issued with.
struct Issue {
  const proto::CertifyIssue& body;
  std::int64_t valid_to_s = 0;
  std::string beside_because = {};  // why, when others have titles to the same data
  std::string national_no = {};
  google::protobuf::RepeatedPtrField<std::string> remarks = {};
};
[[nodiscard]] Result<void> issue_certificate(Execution& execution, const Issue& issue);
// Certifies an asset at once, by a voucher from outside. REQUIRES: the description, the number and who signs are good.
[[nodiscard]] Result<void> adopt_certificate(Execution& execution, const proto::TitleAdoption& body,
                                             proto::TitleState title);

// The certificate ends before its time: since rules 2 also because its holders gave it up.
enum class Ending : std::uint8_t { kRevoked, kGivenUp };
void end_certificate(Execution& execution, Registered subject, Ending ending,
                     const proto::CertificateRevoked& why, std::string_view decided = {});
// The application is over. `decided`: see end_title().
void end_application(Execution& execution, Registered subject, const proto::AssetRefused& why,
                     std::string_view decided = {});
// A certificate that is over keeps nobody from leaving.
void release_holders(Execution& execution, const ShortId& subject);

// Due work: the notice of an application ends.
inline constexpr std::uint16_t kDueNoticeOver = 801;

// The next number of the registrar's code in this year, taken: E_CERT_NO when there is no code, or none left.
// certificate_number.h says what a mark is for.
[[nodiscard]] Result<std::string> next_certificate_number(Execution& execution, const std::string& code,
                                                          const std::string& mark = {});

// The code under which an exchange numbers its trade certificates: its registrar code if it has one, else the
// eight characters of its organisation code that name it (GB 32100). E_CERT_NO without either.
[[nodiscard]] Result<std::string> trade_code(Execution& execution, const std::string& exchange,
                                             const std::string& field);

}  // namespace circula::ledger
