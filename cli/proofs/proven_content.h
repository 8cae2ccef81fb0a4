// What a verified file says, for people and for programs: who signed what and what it changed, who held what,
// which amounts were posted. So it can be held against a sheet or a letter that came with it.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "cli/proofs/proof_details.h"
#include "ledger/proof/receipt.h"

namespace circula::cli {

struct ProvenContent {
  boost::json::object json;
  std::string text;
  std::string csv;
};

// REQUIRES: a good verdict.
[[nodiscard]] ProvenContent proven_content(const ledger::ReceiptVerdict& verdict, const ProofDetails& details,
                                           std::size_t width);
[[nodiscard]] ProvenContent proven_content(const ledger::BundleVerdict& verdict, const ProofDetails& details,
                                           std::size_t width);

// Sets the CSV to one row for each value of the JSON.
[[nodiscard]] ProvenContent with_rows(ProvenContent content);

// What the ledger keeps for itself: spent ids, serial numbers, what keeps an organisation from leaving.
[[nodiscard]] bool is_bookkeeping(const ledger::SubjectKey& subject);

}  // namespace circula::cli
