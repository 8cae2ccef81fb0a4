// The revenue agreement and the listing of a product's row.
#pragma once

#include "ledger/assets/product.pb.h"
#include "node/imports/row.h"

namespace circula::node::imports {

// Reports the problems that the listing of a new product would have.
void check_listing(Row& row, const std::string& owner);

void plan_listing(Row& row, const ledger::ObjectId& id, const proto::ProductState& product);

// The default for the documents that describe a product's processing and its offer.
[[nodiscard]] proto::DataDigest description_digest(const Row& row);

}  // namespace circula::node::imports
