// Access to the terms of confidential agreements, and to the subjects from which they could be derived
// (docs/reference/records/agreements.md, "Confidential terms"). Keys may be malformed. Thread rule: any thread.
#pragma once

#include <vector>

#include "node/api/access.h"

namespace circula::node::api {

// For a key of kind terms. False if the subject does not exist.
[[nodiscard]] bool is_reader_of_terms(const Backend& backend, const Caller& caller,
                                      const ledger::SubjectKey& key);

// The confidential terms that a subject would disclose: for an event node, those of the node and its ancestors; for
// a counter, those of every version of its agreement.
[[nodiscard]] std::vector<ledger::SubjectKey> terms_disclosed_by(const Backend& backend,
                                                                 const ledger::SubjectKey& key);

// The confidential terms that an AGREEMENT record would replace. They determine its required signers.
[[nodiscard]] std::optional<ledger::SubjectKey> terms_replaced_by(const Backend& backend,
                                                                  const ledger::proto::Record& record);

}  // namespace circula::node::api
