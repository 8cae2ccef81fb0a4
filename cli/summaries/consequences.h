// The consequences that a node's dry run predicts for a record, as rows of a review.
#pragma once

#include <boost/json/object.hpp>
#include <string>

#include "cli/summaries/summary.h"
#include "client/nodes/responses.h"

namespace circula::cli {

// `dry_run` is one record's result. Codes that this binary does not know are left out.
[[nodiscard]] std::string consequence_rows(api::DryRunRecordsItem dry_run, const SummarySource& source,
                                           std::size_t width);
[[nodiscard]] bool has_unusual_value(const boost::json::array& dry_runs);

}  // namespace circula::cli
