// The restrictions that open pledges place on other records. They read only public subjects.
#pragma once

#include "ledger/state/registry.h"

namespace circula::ledger {

extern const Family kEncumbranceFamily;

}  // namespace circula::ledger
