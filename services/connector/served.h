// Whether the connector can still serve what it has delivered. The ledger cannot know, and silence accepts a delivery.
//
// Thread rule: check_served() from any thread; an UnservedDeliveries from one.
#pragma once

#include "services/connector/site.h"

namespace circula::cli::connector {

// `digest` is that of a file or of a revision's statement. E_NOT_FOUND if it was withdrawn or pruned, or is unknown;
// E_DIGEST or E_FILE if it is lost.
[[nodiscard]] Result<void> check_served(Site& site, const std::string& seller, const std::string& contract,
                                        const std::string& title, const crypto::Digest& digest);

// Finds the deliveries that await the buyer's judgement or the settlement, although the buyer has not fetched the file
// and no longer can.
class UnservedDeliveries {
 public:
  // `process` names this connector in its deliveries.
  UnservedDeliveries(Site& site, std::string process) : site_(site), process_(std::move(process)) {}

  [[nodiscard]] Result<std::vector<Problem>> find(NodeClient& client);

 private:
  [[nodiscard]] Result<void> find_of(NodeClient& client, const std::string& seller,
                                     std::map<std::string, Deal>& deals, std::vector<Problem>& found);

  Site& site_;
  const std::string process_;
  std::map<std::string, Deal> deals_;  // of the previous search
};

}  // namespace circula::cli::connector
