// The error types of the client and of every layer above it.
#pragma once

#include "ledger/values/outcome.h"

namespace circula::cli {

using ledger::Code;
using ledger::Error;
using ledger::error;
using ledger::Result;

}  // namespace circula::cli
