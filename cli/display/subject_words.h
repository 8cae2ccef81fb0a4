// Subjects and fields of the ledger as people call them: "the right to operate "Traffic counts" (as-…)",
// "amount: 9,000,000.00 CNY", "share: 25%".
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

#include "cli/shell/text_view.h"
#include "client/nodes/names.h"
#include "ledger/format/subject_key.h"

namespace circula::cli {

// How an organisation (its code) or an object ("pd-…") is called in a sentence, or the id itself. What others
// wrote is quoted already (quoted_text.h).
using NameOf = std::function<std::string(const std::string& id)>;
// As the home and the node have the names.
[[nodiscard]] NameOf names_for_people(Names& names);

// "25%" of 250,000 ppm: exact, since a ppm is the fourth decimal of a percent.
[[nodiscard]] std::string share_text(std::uint64_t ppm);
// "the right to operate "Traffic counts" (as-…)" for the letter O.
[[nodiscard]] std::string right_text(char letter, const std::string& object);

[[nodiscard]] std::string subject_text(const ledger::SubjectKey& subject, const NameOf& name_of);
// The id of the object that a subject is about or belongs to, "as-…" of right/<id>/O; empty: none.
[[nodiscard]] std::string object_in(const ledger::SubjectKey& subject);
// The currency at the end of the keys of income and accounts; empty: none.
[[nodiscard]] std::string currency_in(const ledger::SubjectKey& subject);

// The first one that is named in a message as JSON: each is about one. Else `otherwise`.
[[nodiscard]] std::string currency_named(const boost::json::value& message, std::string otherwise = {});

// For text_view(): amounts in this currency, shares, names; times once. Amounts without a currency stay in
// minor units.
[[nodiscard]] WordsFor field_words(std::string currency, NameOf name_of);

}  // namespace circula::cli
