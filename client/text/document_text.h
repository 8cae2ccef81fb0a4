// The texts of documents for people: the templates and words of definitions/documents, which the SDK for JavaScript fills in
// the same way. They are part of the program.
//
// Thread rule: any thread.
#pragma once

#include <google/protobuf/descriptor.h>

#include <boost/json.hpp>
#include <string>
#include <string_view>

#include "client/text/language.h"

namespace circula::cli {

// The template of this name with these values: texts, true and false, lists and objects.
[[nodiscard]] std::string filled(std::string_view name, boost::json::object values);

// The file as it is.
[[nodiscard]] std::string_view document_file(std::string_view name);

// "en" or "zh"
[[nodiscard]] std::string_view language_name(Language language);

// What a list of words.json has for a name of the ledger; a name that is newer than the list as it stands.
[[nodiscard]] std::string word(Language language, std::string_view list, std::string_view name);
[[nodiscard]] std::string word_or(Language language, std::string_view list, std::string_view name,
                                  std::string otherwise);
// The entries of `fields` and `terms` for a field of the message, and for a coded value. A name with several meanings
// has qualified entries; see "Rows" in definitions/documents/README.md.
[[nodiscard]] std::string field_word_key(const boost::json::object& message, std::string_view field);
[[nodiscard]] std::string term_word_key(std::string_view field, std::string_view value);
// Translates one of a list's English words. Other text is unchanged.
[[nodiscard]] std::string word_from_english(Language language, std::string_view list,
                                            std::string_view english);
// Whether the field of this name has always one of the ledger's own words.
[[nodiscard]] bool is_coded(std::string_view field);

// Whether a time field of this name is the first instant after a validity period or deadline.
[[nodiscard]] bool is_exclusive_end(std::string_view field);

// "share" of INCOME_KIND_SHARE
[[nodiscard]] std::string enum_name(int value, const google::protobuf::EnumDescriptor* type);

// "1,234.50", without the currency
[[nodiscard]] std::string figure(std::int64_t amount_minor, std::string_view currency);

// "2023-05-01", and "2023-05-01 18:40"
[[nodiscard]] std::string day_text(std::uint64_t time_ms);
[[nodiscard]] std::string minute_text(std::uint64_t time_ms);
// {"first", "last"}: days, or moments when one of them begins within a day. `to_ms` is not in the period.
[[nodiscard]] boost::json::object period_values(std::uint64_t from_ms, std::uint64_t to_ms);

}  // namespace circula::cli
