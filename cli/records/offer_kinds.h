// The defaults that standing offers share with negotiated contracts.
#pragma once

#include "client/nodes/names.h"
#include "ledger/market/listing.pb.h"
#include "ledger/trade/offer.pb.h"

namespace circula::cli {

// The listing's standing offer. Empty if it has none, also under rules without offers.
[[nodiscard]] Result<std::optional<ledger::proto::OfferState>> standing_offer(NodeClient& client,
                                                                              const std::string& listing);
// The delivery modes of a contract for the listing, by name.
[[nodiscard]] Result<std::vector<std::string>> listed_modes(Names& names, const std::string& listing);
[[nodiscard]] std::vector<std::string> mode_names(const google::protobuf::RepeatedField<int>& modes);
// The chain's arbitrator: E_NOT_FOUND if it has none, and E_USAGE if it has several.
[[nodiscard]] Result<std::string> only_arbitrator(Names& names);
// `typed`, or the listing's purpose if it has only one. E_USAGE.
[[nodiscard]] Result<std::string> chosen_purpose(const ledger::proto::ListingState& listing,
                                                 const std::string& typed);

}  // namespace circula::cli
