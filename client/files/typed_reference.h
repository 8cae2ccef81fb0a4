// What people type or paste to name something outside the ledger, in the one form whose digest goes there, so
// that it is recognised however it was written. docs/reference/formats.md has the rule.
//
// Both digests take a text or, of "file:PATH", the text in that file; a file that is no text, or larger than
// any such name, has the digest of its bytes. What a text means must not depend on the directory in which
// somebody types it, so a text that is the name of a file is refused: E_USAGE, as for what is empty or no
// UTF-8.
#pragma once

#include <string>
#include <string_view>

#include "crypto/bytes.h"
#include "ledger/values/outcome.h"

namespace circula::cli {

// Of a bank's transfer, of an account: of the text's one_form().
[[nodiscard]] ledger::Result<crypto::Digest> reference_digest(const std::string& text_or_file);

// The form of the text in a file; E_USAGE for a file that is no text.
[[nodiscard]] ledger::Result<std::string> reference_in_file(const std::string& path);

// Of a network address, in which case counts: only white space is left out.
[[nodiscard]] ledger::Result<crypto::Digest> address_digest(const std::string& text_or_file);

}  // namespace circula::cli
