// The switches of config/terms that a genesis turns on.
//
// Genesis is a released message and cannot gain a field. From rules 3, its `active` list therefore also names
// switches: an entry has type 0, which no record has, and the switch's field number in Terms as its version.
#pragma once

#include <string>

#include "ledger/format/genesis.pb.h"
#include "ledger/members/terms.pb.h"

namespace circula::ledger {

// Always false before rules 3.
[[nodiscard]] bool is_genesis_switch(const proto::Genesis& genesis, const proto::RecordVersion& entry);

// REQUIRES: `field` names a switch of Terms that is not yet on.
void add_genesis_switch(proto::Genesis& genesis, const std::string& field);

// The first value of config/terms.
[[nodiscard]] proto::Terms genesis_terms(const proto::Genesis& genesis);

}  // namespace circula::ledger
