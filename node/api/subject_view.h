// A subject as the API shows it (docs/reference/api.md, "Subjects").
#pragma once

#include <boost/json/object.hpp>

#include "ledger/format/subject.h"
#include "node/api/backend.h"

namespace circula::node::api {

// Its key, its kind and its id.
[[nodiscard]] boost::json::object subject_reference(const Backend& backend, const ledger::SubjectKey& key);
// Its version, and what it is now.
void put_fields(boost::json::object& view, const Backend& backend, const ledger::SubjectKey& key,
                const ledger::Subject& subject);
// Where its newest effect stands.
[[nodiscard]] ledger::Result<void> put_last(boost::json::object& view, const Backend& backend,
                                            const ledger::SubjectKey& key, const ledger::Subject& subject);

}  // namespace circula::node::api
