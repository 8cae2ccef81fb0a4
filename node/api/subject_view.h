// A subject as the API shows it (docs/reference/api.md, "Subjects").
#pragma once

#include <boost/json/object.hpp>

#include "ledger/format/subject.h"
#include "ledger/values/calendar.h"
#include "node/api/backend.h"

namespace circula::node::api {

// Its key, its kind and its id.
[[nodiscard]] boost::json::object subject_reference(const Backend& backend, const ledger::SubjectKey& key);
// Its version, and what it is now.
void put_fields(boost::json::object& view, const Backend& backend, const ledger::SubjectKey& key,
                const ledger::Subject& subject);
// The ledger time of the subject's effect with this number; 0 if it has none.
[[nodiscard]] ledger::Result<ledger::Seconds> change_time_s(const Backend& backend,
                                                            const ledger::SubjectKey& key,
                                                            std::uint64_t effect);
// Where its newest effect stands.
[[nodiscard]] ledger::Result<void> put_last(boost::json::object& view, const Backend& backend,
                                            const ledger::SubjectKey& key, const ledger::Subject& subject);

}  // namespace circula::node::api
