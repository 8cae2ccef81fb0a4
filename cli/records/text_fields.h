// The fields in which members write freely, and their limits, from definitions/text_fields.json.
#pragma once

#include "cli/records/record_kind.h"

namespace circula::cli {

// Such as "{} (at most 200 bytes)" around the field's help. Only the help if the field has no limit.
[[nodiscard]] UserMessage help_with_limit(const RecordKind& kind, const Field& field);

// Whether a field of this name holds free text, in a record's body or in the subject or effect that copies it.
[[nodiscard]] bool is_free_text(std::string_view name);

}  // namespace circula::cli
