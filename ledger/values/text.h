// Text fields, txt(n) in the .proto files: well-formed UTF-8 of at most n bytes, without code points that
// hide or reorder what a person sees, and without clear-text personal data (pi_scan.h).
//
// Refused code points: C0 controls (U+0000 to U+001F, also tab and line feed), U+007F, C1 controls (U+0080 to
// U+009F), bidirectional controls (U+061C, U+200E, U+200F, U+202A to U+202E, U+2066 to U+2069) and the line
// and paragraph separators U+2028 and U+2029. Nothing else: no tables of Unicode stand in the rules, and
// clients normalise to NFC before they sign.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "ledger/values/feature.h"
#include "ledger/values/outcome.h"

namespace circula::ledger {

inline constexpr std::size_t kReasonBytesMax = 200;  // of who refuses, suspends or revokes

[[nodiscard]] bool is_forbidden_in_text(char32_t code_point);

// Length and code points: E_FORMAT. For text that is no txt(n), such as codes.
[[nodiscard]] Result<void> check_plain_text(std::string_view text, std::size_t bytes_max,
                                            std::string_view field);

// The whole rule of txt(n): E_FORMAT as above, then E_PI_FIELD. The empty text passes.
[[nodiscard]] Result<void> check_text(std::uint32_t rules, std::string_view text, std::size_t bytes_max,
                                      std::string_view field);
// The same with the first version of the scan, for codes.
[[nodiscard]] Result<void> check_text(std::string_view text, std::size_t bytes_max, std::string_view field);

// A name by which people tell things apart: the whole rule of txt(n), not empty, without code points that show
// nothing (but for what joins the parts of an emoji), and no blank but single spaces inside. E_FORMAT, E_PI_FIELD.
// Rules 1 take any text for the name of an organisation and the title of what is traded.
[[nodiscard]] Result<void> check_name(std::uint32_t rules, std::string_view text, std::size_t bytes_max,
                                      std::string_view field);
// The same with the first version of the scan.
[[nodiscard]] Result<void> check_name(std::string_view text, std::size_t bytes_max, std::string_view field);

// A name that can contain a telephone number or an e-mail address.
[[nodiscard]] Result<void> check_contact(std::string_view text, std::size_t bytes_max,
                                         std::string_view field);

// The text with a question mark for every refused code point and every byte that is no UTF-8: for messages
// that repeat what somebody else wrote, which must not move the cursor of a terminal nor begin a line of its
// own.
[[nodiscard]] std::string shown_text(std::string_view text);

}  // namespace circula::ledger
