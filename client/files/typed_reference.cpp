#include "client/files/typed_reference.h"

#include <algorithm>
#include <cstdio>
#include <optional>

#include "client/files/data_digest_file.h"
#include "client/files/local_file.h"
#include "client/text/typed_text.h"
#include "client/text/utf16.h"
#include "crypto/hash.h"
#include "crypto/try.h"
#include "crypto/utf8.h"

namespace circula::cli {
namespace {

using ledger::Code;
using ledger::error;
using ledger::Result;

constexpr std::string_view kFile = "file:";
constexpr std::size_t kTextBytesMax = 4096;  // of a file that is read as a reference

// Text has no control characters but for white space.
bool is_text(std::string_view bytes) {
  return std::ranges::all_of(bytes, [](char c) {
    const auto byte = static_cast<unsigned char>(c);
    return byte >= 0x20 ? byte != 0x7F : byte >= '\t' && byte <= '\r';
  });
}

// Requires UTF-8.
Result<void> check_stable_characters(std::string_view text) {
  if (const auto point = node::first_unstable_character(text)) {
    char name[16];
    std::snprintf(name, sizeof name, "U+%04X", static_cast<unsigned>(*point));
    return error(
        Code::E_USAGE,
        UserMessage(
            "the character {} would make the digest depend on the Unicode version: remove or replace it",
            name));
  }
  return {};
}

using Form = std::string (*)(std::string_view);  // of UTF-8

Result<std::string> form_of(std::string_view text, Form form) {
  if (crypto::first_invalid_utf8(text))
    return error(Code::E_USAGE, "the text is not valid UTF-8; retype it, or save the file as UTF-8");
  CIRCULA_TRY(check_stable_characters(text));
  std::string formed = form(text);
  if (formed.empty()) return error(Code::E_USAGE, "the text is empty");
  return formed;
}

// The form of what stands in a file; nothing when that is no text. UTF-16 becomes UTF-8 on the way.
Result<std::optional<std::string>> form_in_file(const std::string& path, std::string& bytes, Form form) {
  if (bytes.starts_with("\xFE\xFF") || bytes.starts_with("\xFF\xFE")) {
    std::string units = bytes.substr(2);
    bytes = take_utf16_text(units, *utf16_high_byte(bytes));
  }
  if (bytes.size() > kTextBytesMax || !is_text(bytes)) return std::nullopt;
  auto formed = form_of(bytes, form);
  if (!formed) return error(formed.error().code, UserMessage("{}: {}", path, formed.error().detail));
  return std::optional(std::move(*formed));
}

Result<crypto::Digest> digest_of_file(const std::string& path, Form form) {
  if (auto size_bytes = file_bytes(path); size_bytes && *size_bytes > kTextBytesMax)
    return plain_digest(path);
  CIRCULA_TRY(auto bytes, read_text(path));
  CIRCULA_TRY(auto formed, form_in_file(path, bytes, form));
  return crypto::sha256(formed ? *formed : bytes);
}

Result<crypto::Digest> digest_of(const std::string& text_or_file, Form form) {
  if (text_or_file.starts_with(kFile)) return digest_of_file(text_or_file.substr(kFile.size()), form);
  if (exists(text_or_file)) {
    return error(Code::E_USAGE, UserMessage("\"{}\" is a file; write file:{} to use its contents",
                                            text_or_file, text_or_file));
  }
  CIRCULA_TRY(auto formed, form_of(text_or_file, form));
  return crypto::sha256(formed);
}

}  // namespace

Result<crypto::Digest> reference_digest(const std::string& text_or_file) {
  return digest_of(text_or_file, &one_form);
}

Result<std::string> reference_in_file(const std::string& path) {
  CIRCULA_TRY(auto bytes, read_text(path));
  CIRCULA_TRY(auto formed, form_in_file(path, bytes, &one_form));
  if (formed) return std::move(*formed);
  return error(Code::E_USAGE, UserMessage("{} must be a text file of at most {} bytes", path, kTextBytesMax));
}

Result<crypto::Digest> address_digest(const std::string& text_or_file) {
  return digest_of(text_or_file, &without_blanks);
}

}  // namespace circula::cli
