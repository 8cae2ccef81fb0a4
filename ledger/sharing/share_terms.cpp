#include "ledger/sharing/share_terms.h"

#include <algorithm>

#include "crypto/try.h"
#include "ledger/market/listing.h"
#include "ledger/sharing/catalogue_content.h"

namespace circula::ledger {
namespace {

Result<void> check_share_terms(const proto::ShareTerms& terms, Seconds now_s, const std::string& field) {
  const auto& purposes = terms.purposes();
  if (purposes.empty() || std::ranges::adjacent_find(purposes, std::greater_equal()) != purposes.end())
    return error(Code::E_FORMAT, "list at least one purpose, in ascending order and without duplicates",
                 field + ".purposes");
  if (purposes.size() > kPurposesMax)
    return error(Code::E_LIMIT, UserMessage("list at most {} values, not {}", kPurposesMax, purposes.size()),
                 field + ".purposes");
  for (const std::string& purpose : purposes) {
    CIRCULA_TRY(check_purpose(purpose, field + ".purposes"));
  }
  CIRCULA_TRY(check_sharing_modes(terms.modes(), field + ".modes"));
  if (terms.to_s() <= now_s || terms.to_s() > kTimeMax)
    return error(Code::E_TERMS, "the period of use must end in the future", field + ".to_s");
  return {};
}

// Empty if there is none.
std::string field_beyond_request(const proto::ShareTerms& terms, const proto::ShareTerms& requested) {
  if (!std::ranges::includes(requested.purposes(), terms.purposes())) return "purposes";
  if (!std::ranges::includes(requested.modes(), terms.modes())) return "modes";
  if (terms.to_s() > requested.to_s()) return "to_s";
  if (requested.retention_days() != 0 && terms.retention_days() > requested.retention_days())
    return "retention_days";
  return {};
}

}  // namespace

Result<void> check_requested_terms(const proto::ShareTerms& terms, const proto::CatalogueContent& entry,
                                   Seconds now_s) {
  CIRCULA_TRY(check_share_terms(terms, now_s, "request.terms"));
  if (std::ranges::includes(entry.modes(), terms.modes())) return {};
  return error(Code::E_SCOPE_EXCEEDS, "request only the delivery modes that the entry lists",
               "request.terms.modes");
}

Result<proto::ShareTerms> granted_share_terms(proto::ShareTerms terms, const proto::ShareTerms& requested,
                                              Seconds now_s) {
  if (terms.purposes().empty()) *terms.mutable_purposes() = requested.purposes();
  if (terms.modes().empty()) *terms.mutable_modes() = requested.modes();
  if (terms.to_s() == 0) terms.set_to_s(requested.to_s());
  if (terms.retention_days() == 0) terms.set_retention_days(requested.retention_days());
  CIRCULA_TRY(check_share_terms(terms, now_s, "grant.terms"));
  const std::string field = field_beyond_request(terms, requested);
  if (field.empty()) return terms;
  return error(Code::E_SCOPE_EXCEEDS, "the grant exceeds the request; broader terms require a new request",
               "grant.terms." + field);
}

}  // namespace circula::ledger
