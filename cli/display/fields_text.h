// The fields of a subject, record or effect as indented rows in the output language.
#pragma once

#include "cli/display/subject_words.h"

namespace circula::cli {

// Like text_view() with field_words(). Chinese output also translates field names and coded values, never user text.
[[nodiscard]] std::string fields_text(const boost::json::object& fields, std::size_t width,
                                      std::size_t indent, const std::string& currency, const NameOf& name_of);

}  // namespace circula::cli
