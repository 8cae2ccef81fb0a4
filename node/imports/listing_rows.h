// The revenue agreement and the listing of a product's row.
#pragma once

#include "ledger/assets/product.pb.h"
#include "node/imports/row.h"

namespace circula::node::imports {

// Reports the problems that the listing of a new product would have.
void check_listing(Row& row, const std::string& owner);

void plan_listing(Row& row, const ledger::ObjectId& id, const proto::ProductState& product);

}  // namespace circula::node::imports
