// Reads the six scores of a quality assessment from a CSV file or workbook (docs/reference/records/attestations.md).
#pragma once

#include <boost/json/fwd.hpp>
#include <string_view>

#include "ledger/values/outcome.h"

namespace circula::cli {

inline constexpr std::size_t kScoresFileBytesMax = std::size_t{1} << 20;

// Returns the fields of a QualityClaim. E_FORMAT if a score is missing, repeated or ambiguous.
[[nodiscard]] ledger::Result<boost::json::object> read_quality_scores(std::string_view bytes);

}  // namespace circula::cli
