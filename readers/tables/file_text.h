// Decodes a text file.
#pragma once

#include <string>
#include <string_view>

#include "client/result.h"

namespace circula::cli::tables {

struct DecodedText {
  std::string text;      // UTF-8, without a byte-order mark, and with \n after every line
  std::string encoding;  // the file's, as the vocabulary's "encodings" name it
};

// `encoding` is any name of the vocabulary's "encodings". If it is empty, the encoding is detected, and a file that
// leaves it in doubt is refused with E_FORMAT. A byte-order mark overrides it.
[[nodiscard]] Result<DecodedText> decoded_text(std::string_view bytes, std::string_view encoding = {});

// Converts a string of a workbook to UTF-8. `encoding` is a name that iconv knows. Throws Refusal.
[[nodiscard]] std::string converted_text(std::string_view bytes, const std::string& encoding);
// Replaces CR LF and CR with LF.
[[nodiscard]] std::string unix_lines(std::string_view text);

}  // namespace circula::cli::tables
