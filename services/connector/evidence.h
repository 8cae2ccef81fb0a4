// What a recipient checks about a folder's statements, online or from saved proofs (docs/reference/folders.md,
// "Downloaded folders").
#pragma once

#include "services/connector/deal.h"
#include "services/folders/statement.h"

namespace circula::cli::connector {

// E_PROOF unless an officer, CDO or system key of the seller signed the statement.
[[nodiscard]] Result<void> check_signer(const Prover& prove, const std::string& seller,
                                        const folders::Statement& statement);

// Returns the newest revision that a delivery commits to, or 0. E_PROOF unless the chain is the deal's folder, the seller
// has signed it, and it contains every delivery.
[[nodiscard]] Result<std::uint32_t> check_chain(const Prover& prove, const Deal& deal,
                                                const folders::Chain& chain);

// For people, translated.
[[nodiscard]] std::string revision_status(bool is_recorded);

}  // namespace circula::cli::connector
