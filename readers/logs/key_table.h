// The table that assigns a gateway's user names or API keys to contracts.
#pragma once

#include "client/result.h"
#include "readers/logs/contract_keys.h"

namespace circula::cli {

// Reads CSV or a workbook with the columns "key" and "contract". E_FORMAT.
[[nodiscard]] Result<ContractsByKey> read_key_table(std::string_view bytes);

}  // namespace circula::cli
