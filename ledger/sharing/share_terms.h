// The terms of a sharing request and of its grant.
#pragma once

#include "ledger/sharing/share.pb.h"
#include "ledger/values/calendar.h"

namespace circula::ledger {

[[nodiscard]] Result<void> check_requested_terms(const proto::ShareTerms& terms,
                                                 const proto::CatalogueContent& entry, Seconds now_s);

// Completes a grant's terms from the request, and checks that they lie within it.
[[nodiscard]] Result<proto::ShareTerms> granted_share_terms(proto::ShareTerms terms,
                                                            const proto::ShareTerms& requested,
                                                            Seconds now_s);

// When the request was ended or its grant expired; 0 if neither has happened. Expiry changes no subject.
[[nodiscard]] inline Seconds share_over_at(const proto::ShareState& share, Seconds now_s) {
  if (share.ended_at_s() != 0) return share.ended_at_s();
  return share.terms().to_s() <= now_s ? share.terms().to_s() : 0;
}

}  // namespace circula::ledger
