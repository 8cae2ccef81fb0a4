// Record 15 LISTING, version 2: the public details by which a buyer evaluates a listing. They are the seller's
// statements, approved by the exchange. No other rule reads them.
#pragma once

#include "ledger/market/listing_details.pb.h"
#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kListingDetailsFamily;

}  // namespace circula::ledger
